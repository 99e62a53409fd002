packages: [curl]
pasts: [web-port-in-use]
works: curl -fsS --retry 5 --retry-connrefused http://127.0.0.1:8080/ | grep squatter
steps:
  - before: |
      cat >/tmp/server <<'END'
      #!/usr/bin/perl
      use IO::Socket::INET;
      sleep $ENV{DELAY};
      my $server = IO::Socket::INET->new(Listen => 5, LocalAddr => "127.0.0.1:$ENV{PORT}", ReuseAddr => 1) or die "no port: $!\n";
      while (my $client = $server->accept) {
        1 while <$client> =~ /\S/;
        print $client "HTTP/1.0 200 OK\r\n\r\nVERSION of $ENV{USER}\n";
      }
      END
      chmod 755 /tmp/server
      tar -czf /srv/v1.tar.gz -C /tmp server
      echo 'die "this release is broken\n";' | sed -i '2r /dev/stdin' /tmp/server
      tar -czf /srv/v2.tar.gz -C /tmp server
      useradd -m shop
    role:
      modules: [app]
      app:
        apps:
          shop: &shop
            version: v1
            url: file:///srv/{version}.tar.gz
            command: ./server --date %Y-%m-%d
            environment: {PORT: 8090}
            health: http://localhost:8090/
    plan: [shop (/home/shop)]
    says: ["%%"]
    holds: curl -fsS http://127.0.0.1:8090/ | grep 'of shop'
  - role:
      modules: [app]
      app: {apps: {shop: {<<: *shop, version: v2}}}
    exit: 1
    says: [this release is broken]
  # Under a new name it is slow to start, and the old service answers in its place.
  - role:
      modules: [app]
      app: {apps: {store: &store {<<: *shop, command: ./server, environment: {PORT: 8090, DELAY: 2}}}}
    exit: 1
    says: [shop.service, Address already in use]
    holds: |
      curl -fsS http://127.0.0.1:8090/ | grep 'of shop'
      ! systemctl is-enabled store || exit 1
  - role:
      modules: [app]
      app: {apps: {store: *store, shop: {absent: yes}}}
    holds: curl -fsS http://127.0.0.1:8090/ | grep 'of store'
  # A proxy may pass the health check on.
  - role:
      modules: [nginx, app]
      nginx: {sites: {localhost: {proxy: "127.0.0.1:8091"}}}
      app: {apps: {store: {<<: *store, environment: {PORT: 8091}, health: "http://localhost/"}}}
    holds: curl -fsS http://localhost/ | grep 'of store'
