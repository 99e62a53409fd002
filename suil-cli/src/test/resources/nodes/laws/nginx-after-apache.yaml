packages: [curl]
pasts: [apache-by-hand, web-port-in-use]
works: curl -fsS http://127.0.0.1/ | grep apache
steps:
  # At the next boot, nginx must not race Apache for the port.
  - role: {modules: [nginx]}
    exit: 1
    says: [another program has a port of nginx, apache2]
    holds: "! systemctl is-enabled nginx"
  - role:
      modules: [nginx]
      nginx: {ports: {http: 8081}, sites: {localhost: {redirect: "https://www.example.com"}}}
    holds: curl -fsSI http://localhost:8081/ | grep www.example.com
  # Apache ends after systemctl has reported the reload as done.
  - role: {modules: [apache]}
    files:
      modules.yaml: "modules: {apache: {}}"
      modules/apache/module.yaml:
        resources:
          - {file: /etc/apache2/conf-enabled/port.conf, content: Listen 8080, notify: reload apache2}
    exit: 1
    says: [handler 'reload apache2' failed, apache2.service exited with status 1]
