pasts: [nginx-by-hand]
steps:
  - role: {modules: [conf]}
    files:
      modules.yaml: "modules: {conf: {}}"
      modules/conf/module.yaml:
        resources:
          - file: /etc/nginx/other.conf
            content: "events {} http { include mime.types; server { include fastcgi_params; location / { include snippets/fastcgi-php.conf; } } }"
            validate: nginx -t -c %s
    holds: test -s /etc/nginx/other.conf
