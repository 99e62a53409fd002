packages: [curl]
pasts: [nginx-by-hand, nginx-edited-conf, web-port-in-use]
works: |
  curl -fsS http://127.0.0.1/ | grep 'default page'
  curl -fsS http://127.0.0.1:8082/
steps:
  # A site needs a line of the old nginx.conf.
  - role: &site
      modules: [nginx]
      nginx: {sites: {www.example.com: {root: /var/site}}}
    plan: [status.example.com, log_format]
    exit: 1
    says: [unknown log format]
  - before: rm /etc/nginx/conf.d/timed.conf; mkdir -p /var/site; echo mine >/var/site/index.html
    role: *site
    plan: [default site, /etc/nginx/sites-enabled/blog (blog.example.com), /etc/nginx/conf.d/backend.conf]
    works: |
      blog() { curl -fsS -H 'Host: blog.example.com' "$@" http://127.0.0.1/ | grep blog; }
      blog --data "$(seq 2000)"
      blog --cookie "a=$(seq -s - 700)"
      curl -fsS http://127.0.0.1:8080/ | grep squatter
    holds: "curl -fsS -H 'Host: www.example.com' http://127.0.0.1/ | grep mine"
  - role:
      modules: [nginx]
      nginx: {ports: {http: 8080}, sites: {www.example.com: {root: /var/site}}}
    exit: 1
    says: [Address already in use]
  # The master accepts this, and its workers end at once.
  - role:
      modules: [nginx]
      nginx: {settings: {working_directory: /missing}, sites: {www.example.com: {root: /var/site}}}
    exit: 1
    says: ['chdir("/missing") failed']
  # A module of the user. nginx cannot move a port to a single address on a reload.
  - role:
      modules: [narrow]
    files:
      modules.yaml: "modules: {narrow: {}}"
      modules/narrow/module.yaml:
        resources:
          - file: /etc/nginx/conf.d/backend.conf
            content: server { listen 127.0.0.1:8081; return 204; }
            notify: reload nginx
    exit: 1
    says: [bind() to 127.0.0.1:8081 failed]
