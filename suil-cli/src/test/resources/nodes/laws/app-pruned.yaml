# An application behind nginx and haproxy gets new releases and a new name. Then all three modules leave the role.
packages: [curl]
steps:
  - before: |
      cat >/tmp/run <<'END'
      #!/usr/bin/perl
      use IO::Socket::INET;
      exit if $ARGV[0] eq 'job';
      sleep if $ARGV[0] eq 'worker';
      my $server = IO::Socket::INET->new(Listen => 5, LocalAddr => "127.0.0.1:8090", ReuseAddr => 1) or die "no port: $!\n";
      $SIG{PIPE} = 'IGNORE';
      while (my $client = $server->accept) {
        1 while <$client> =~ /\S/;
        print $client "HTTP/1.0 200 OK\r\n\r\n$ENV{USER}\n";
      }
      END
      chmod 755 /tmp/run
      for version in v1 v2; do tar -czf "/srv/$version.tar.gz" -C /tmp run; done
    files:
      data/common.yaml: "deployment: {workspace: laws, prune: yes}"
    role:
      modules: [app, nginx, haproxy]
      nginx: {sites: {localhost: &site {proxy: "127.0.0.1:8090"}, old.example.com: *site}}
      haproxy: &haproxy {frontends: {web: {port: 8000, backend: web}}, backends: {web: {servers: ["127.0.0.1:80"]}}}
      app:
        apps:
          shop: &shop
            version: v1
            url: file:///srv/{version}.tar.gz
            command: ./run web
            health: http://localhost:8090/
            before_switch: {migrate: {command: ./run job, once: yes}}
            processes: {worker: &worker {command: ./run worker, grace: 1}}
            timers: {report: &timer {command: ./run job, schedule: daily}}
    holds: curl -fsS --retry 5 --retry-all-errors http://localhost:8000/ | grep shop
  - role:
      modules: [app, nginx, haproxy]
      nginx: {sites: {localhost: *site}}
      haproxy: *haproxy
      app: {apps: {shop: {<<: *shop, version: v2, processes: {jobs: *worker}, timers: {sums: *timer}}}}
    hides: [no longer declared, No longer declared]
    holds: |
      systemctl is-active shop-jobs shop-sums.timer
      ! systemctl is-active shop-worker shop-report.timer || exit 1
      test -d /opt/shop/releases/v1
  - role:
      modules: [app, nginx, haproxy]
      nginx: {sites: {localhost: *site}}
      haproxy: *haproxy
      app: {apps: {store: *shop}}
    holds: |
      curl -fsS --retry 5 --retry-all-errors http://localhost:8000/ | grep store
      test -z "$(find /etc -name 'shop*')"
      ! pgrep -u shop || exit 1
  - role: {modules: []}
    holds: |
      ! ss -Hltn | grep -E ':(80|443|8000|8090|8404) ' || exit 1
      test -z "$(systemctl list-units --no-legend --state=active,activating 'store*' 'nginx*' 'haproxy*')"
      ! grep -rl 'undone by the next apply' /etc || exit 1
      for path in /etc/nginx/tls /etc/nginx/passwords /etc/nginx/dh4096.pem /etc/haproxy/tls /usr/local/lib/app-health /opt/store \
        /etc/systemd/system/nginx.service.d /etc/systemd/system/haproxy.service.d /etc/systemd/system/store* /etc/systemd/system/*/store*; do
        test ! -e "$path" && test ! -L "$path" || exit 1
      done
