# The application writes down what its build has made, and its arguments.
steps:
  - before: |
      cd /tmp
      printf '#!/bin/sh\necho "$(cat built) $*" >"$STATE_DIRECTORY/$1"\nexec sleep infinity\n' >run
      chmod 755 run
      tar -czf /srv/v1.tar.gz run
    role:
      modules: [app]
      app:
        apps:
          shop: &shop
            version: v1
            url: file:///srv/{version}.tar.gz
            build: echo one >built
            command: ./run web %m 90%% %S/app
            processes: {worker: {command: ./run worker +%d/%m, grace: 1}}
    hides: [warning]
    holds: |
      grep -xF 'one web %m 90% /var/lib/app' /var/lib/app/shop/web
      grep -xF 'one worker +%d/%m' /var/lib/app/shop/worker
  - role: {modules: [app], app: {apps: {shop: {<<: *shop, build: echo two >built}}}}
    holds: grep ^two /var/lib/app/shop/web && grep ^two /var/lib/app/shop/worker
  - role: {modules: [app], app: {apps: {shop: {<<: *shop, build: echo three >built, command: "./run web\n--quiet"}}}}
    plan: [only the first line]
    exit: 1
