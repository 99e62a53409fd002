packages: [curl]
pasts: [ubuntu]
steps:
  - before: |
      cat >/tmp/server <<'END'
      #!/usr/bin/perl
      use IO::Socket::INET;
      my $server = IO::Socket::INET->new(Listen => 5, LocalAddr => "127.0.0.1:8090", ReuseAddr => 1) or die "no port: $!\n";
      while (my $client = $server->accept) {
        1 while <$client> =~ /\S/;
        print $client "HTTP/1.0 200 OK\r\n\r\nthe shop\n";
      }
      END
      chmod 755 /tmp/server
      tar -czf /srv/v1.tar.gz -C /tmp server
    role:
      modules: [postgresql, mariadb, redis, app, nginx, haproxy, node-exporter, prometheus, restic]
      postgresql: {users: {shop: {password: one}}, databases: {shop: {owner: shop}}}
      mariadb: {users: {shop: {password: two, privileges: {shop.*: ALL}}}, databases: {shop: {}}}
      redis: {password: three}
      app: {apps: {shop: {version: v1, url: "file:///srv/{version}.tar.gz", command: ./server, health: "http://localhost:8090/"}}}
      nginx: {sites: {localhost: {proxy: "127.0.0.1:8090"}}}
      haproxy: {frontends: {www: {port: 8000, backend: web}}, backends: {web: {servers: ["own 127.0.0.1:80"]}}}
      restic: {repository: /var/backup, password: only for this test, paths: !replace [/srv]}
    # The mirror has only Debian's versions of PostgreSQL.
    files:
      data/os/debian/24.04.yaml: {postgresql: {version: 15}}
      data/os/debian/26.04.yaml: {postgresql: {version: 17}}
    hides: [may not work]
    holds: |
      soon() { timeout 90 sh -c "until $1; do sleep 1; done"; }
      soon 'curl -fsS http://localhost:8000/ | grep "the shop"'
      soon 'PGPASSWORD=one psql -h 127.0.0.1 -U shop -c "select 1" shop'
      soon 'mariadb -u shop -ptwo -e "select 1" shop'
      soon 'REDISCLI_AUTH=three redis-cli ping | grep PONG'
      soon 'curl -fsS http://127.0.0.1:9100/metrics | grep -c ^node_load1'
      soon 'curl -fsS http://127.0.0.1:9090/-/ready'
      ! curl -ksS https://127.0.0.1/ || exit 1
      systemctl start restic-backup
      restic-backup dump latest /var/backups/restic/redis | grep -a ^REDIS >/dev/null
