# One program plays every part. A file in the release, such as bad-worker, makes that part fail.
packages: [curl]
steps:
  - before: |
      cat >/tmp/run <<'END'
      #!/usr/bin/perl
      use IO::Socket::INET;
      use Cwd;
      $| = 1;
      my ($part, $version) = ($ARGV[0], getcwd() =~ m{([^/]+)$});
      open my $log, '>>', "$ENV{STATE_DIRECTORY}/log" or die;
      syswrite $log, "$part $version $ENV{USER} $ENV{WORD}\n";
      if (-e "bad-$part") { sleep 1; die "$part of $version is broken\n" }
      sleep if $part =~ /worker|mailer/;
      exit if $part ne 'web';
      my $server = IO::Socket::INET->new(Listen => 5, LocalAddr => "127.0.0.1:8090", ReuseAddr => 1) or die "no port: $!\n";
      while (my $client = $server->accept) {
        1 while <$client> =~ /\S/;
        print $client "HTTP/1.0 200 OK\r\n\r\n", -e 'stale' ? 'v0' : $version, "\n";
      }
      END
      cd /tmp
      chmod 755 run
      for release in v1:good v2:bad-migrate v3:bad-web v4:bad-worker v5:stale v7:good; do
        touch "${release#*:}"
        tar -czf "/srv/${release%:*}.tar.gz" run "${release#*:}"
      done
      cat >/usr/local/bin/runs <<'END'
      #!/bin/sh
      for unit in $2; do test "$(readlink "/proc/$(systemctl show -P MainPID "$unit")/cwd")" = "/opt/shop/releases/$1" || exit 1; done
      curl -fsS http://127.0.0.1:8090/ | grep -x "$1"
      END
      chmod 755 /usr/local/bin/runs
    role:
      modules: [app]
      app:
        apps:
          shop: &shop
            version: v1
            url: file:///srv/{version}.tar.gz
            command: ./run web
            environment: {WORD: 'a "b" $c'}
            health: http://localhost:8090/
            health_text: "{version}"
            timeout: 3
            before_switch: {migrate: {command: ./run migrate, once: yes, reversible: yes}}
            processes: {worker: &worker {command: ./run worker, grace: 2}}
            timers: {report: {command: ./run report, schedule: "*:*:0/5"}}
    holds: |
      runs v1 'shop shop-worker'
      head -n 1 /var/lib/app/shop/log | grep -xF 'migrate v1 shop a "b" $c'
      test "$(grep -c '^migrate v1' /var/lib/app/shop/log)" = 1
      timeout 10 sh -c 'until grep -q "^report v1 shop" /var/lib/app/shop/log; do sleep 0.2; done'
      ! grep -E '^(web v2|worker v[235])' /var/lib/app/shop/log || exit 1
      ! systemctl is-active shop-mailer || exit 1
      test -z "$(ls /run/app-steps)"
  - role: {modules: [app], app: {apps: {shop: {<<: *shop, version: v2}}}}
    exit: 1
    says: [migrate of v2 is broken]
  - role: {modules: [app], app: {apps: {shop: {<<: *shop, version: v3}}}}
    exit: 1
    says: [web of v3 is broken, /opt/shop/current]
  # The main process and a new one are already running the release.
  - role:
      modules: [app]
      app: {apps: {shop: {<<: *shop, version: v4, processes: {mailer: {command: ./run mailer, grace: 1}, worker: *worker}}}}
    exit: 1
    says: [worker of v4 is broken]
  - role: {modules: [app], app: {apps: {shop: {<<: *shop, version: v5}}}}
    exit: 1
    says: [does not contain 'v5']
  # The worker and the timer leave the data. The last good release outlasts the broken ones.
  - role:
      modules: [app]
      app: {apps: {shop: {<<: *shop, version: v7, processes: {mailer: {command: ./run mailer, grace: 1}}, timers: {}}}}
    holds: |
      runs v7 'shop shop-mailer'
      test -z "$(systemctl list-units --no-legend --state=active 'shop-worker*' 'shop-report*')"
      test "$(cd /etc/systemd/system && echo shop* */shop*)" = \
        'shop-mailer.service shop.service multi-user.target.wants/shop-mailer.service multi-user.target.wants/shop.service'
      test -d /opt/shop/releases/v1
      test "$(ls /opt/shop/releases | wc -l)" = 3
