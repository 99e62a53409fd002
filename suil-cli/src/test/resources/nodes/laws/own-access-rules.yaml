releases: [bookworm]
packages: [curl, nginx, redis-server, prometheus-node-exporter]
pasts: [postgresql-in-use]
works: "true"
steps:
  - before: |
      sed -i '/^http {/a deny 127.0.0.1;' /etc/nginx/nginx.conf
      echo 'requirepass by-hand' >>/etc/redis/redis.conf
      echo 'ARGS="--web.listen-address=127.0.0.1:9100"' >/etc/default/prometheus-node-exporter
      sed -i '1i local  hr  nobody  reject' /etc/postgresql/*/main/pg_hba.conf
      systemctl restart nginx redis-server prometheus-node-exporter postgresql
    role: {modules: [redis, nginx, node-exporter, postgresql]}
    plan: [nginx.settings.http.deny, redis.password, "web.listen-address: '127.0.0.1:9100'", local hr nobody reject]
    exit: 1
    says: ["redis.conf has requirepass"]
    works: |
      curl -s -H 'Host: www.example.com' http://127.0.0.1/missing | grep 403
      ss -Hltn | grep 127.0.0.1:9100
      runuser -u nobody -- psql hr 2>&1 | grep 'rejects connection'
    holds: redis-cli PING | grep NOAUTH
  - {role: {modules: [nginx]}, exit: 1, says: [nginx.drop]}
  - {role: {modules: [node-exporter]}, exit: 1, says: [node-exporter.settings]}
  - {role: {modules: [postgresql]}, exit: 1, says: [postgresql.access]}
  - role:
      modules: [redis, nginx, node-exporter, postgresql]
      redis: {drop: [requirepass]}
      nginx: {settings: {http: {deny: 127.0.0.1}}, sites: {www.example.com: {root: /var/www/html}}}
      node-exporter: {settings: {web.listen-address: "127.0.0.1:9100"}}
      postgresql: {access: [local hr nobody reject]}
    hides: [would lose]
    holds: redis-cli PING | grep PONG
