# The sites on the ports 8081 and 8082 play two applications: they answer with the headers that they get.
packages: [curl, nginx]
steps:
  - before: |
      mkdir -p /srv/www/staff
      echo open >/srv/www/index.html
      echo closed | tee /srv/www/staff/index.html /srv/www/staff/.env >/srv/www/staff/a.css
      for port in 8081 8082; do
        echo "server { listen $port;"' return 200 "$server_port|$uri|$http_host|$http_x_real_ip|$http_x_own\n"; }'
      done >/etc/nginx/conf.d/app.conf
      cat >/usr/local/bin/get <<'END'
      #!/bin/sh
      site=$1 path=$2
      shift 2
      curl -sS --path-as-is -H "Host: $site.example.com" -H 'X-Real-IP: forged' "$@" "http://127.0.0.1$path"
      END
      chmod 755 /usr/local/bin/get
    role:
      modules: [nginx]
      nginx:
        sites:
          app.example.com:
            proxy: 127.0.0.1:8081
            settings: {proxy_set_header: X-Own site, location /admin/raw: {add_header: X-Raw 1}}
            paths:
              /api/: {proxy: [127.0.0.1:8082]}
              /api/v2.1/: {proxy: 127.0.0.1:8082, users: {robot: 1234}, settings: {proxy_set_header: X-Own api}}
              /admin/: {users: {ann: 'a: "b" $ä', bob: word}, realm: Staff only}
              /admin/health: {public: yes}
              /closed: {users: {}}
          www.example.com:
            root: /srv/www
            settings: {location ~ \.css$: {expires: 1d}}
            paths: {/staff/: {users: {ann: word}}, /api/: {proxy: 127.0.0.1:8082}}
    holds: |
      get app / | grep -xF '8081|/|app.example.com|127.0.0.1|site'
      get app /api/a | grep -xF '8082|/api/a|app.example.com|127.0.0.1|site'
      get app /api/v2.1/a -u robot:1234 | grep -xF '8082|/api/v2.1/a|app.example.com|127.0.0.1|api'
      get app /admin/ -u 'ann:a: "b" $ä' | grep -xF '8081|/admin/|app.example.com|127.0.0.1|site'
      get app /admin/ -u bob:word | grep ^8081
      get app /admin/ -I | grep -i 'realm="Staff only"'
      get app /admin/health | grep ^8081
      for path in /admin /admin/a /Admin/a //admin/a /%61dmin/a /admin/raw /admin/health/../a /api/v2.1/a /closed; do
        get app "$path" -I -u ann:word | grep 'HTTP/1.1 401'
      done
      get www / | grep -x open
      get www /api/a.css | grep ^8082
      get www /staff/ -u ann:word | grep -x closed
      get www /staff/a.css -I | grep 'HTTP/1.1 401'
      get www /staff/.env -I -u ann:word | grep 'HTTP/1.1 404'
      ! grep -r word /etc/nginx/passwords || exit 1
  - role:
      modules: [nginx]
      nginx:
        sites:
          app.example.com: {paths: {/: {proxy: 127.0.0.1:8082, users: {bob: new}}}}
    holds: |
      get app /a -u bob:new | grep ^8082
      get app /admin/ -I -u bob:word | grep 'HTTP/1.1 401'
      test "$(ls /etc/nginx/passwords)" = app.example.com+
