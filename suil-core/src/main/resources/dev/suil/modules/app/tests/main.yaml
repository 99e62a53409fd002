an archive and a repository:
  config: &typical
    apps:
      shop:
        version: 1.4.2
        url: https://releases.example.com/shop-{version}.tar.gz
        checksums: {1.4.2: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}
        command: java -jar shop.jar
        environment: {PORT: 8080, GREETING: 'say "hi"\n'}
        health: http://localhost:8080/health
      wiki:
        version: v2
        repository: git@git.example.com:wiki.git
        ssh_key: only for this test
        host_key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B
        command: bin/wiki

an applied host stays as it is:
  config: &simple
    apps:
      shop: {version: 1.10, repository: "https://git.example.com/shop.git", command: bin/shop}
  state: applied
  want: nothing

back to the version before:
  config: *simple
  state:
    from: applied
    file:
      /opt/shop/current: {target: releases/1.11}
  want:
    changes: [link /opt/shop/current]
    handlers: [restart shop, remove old releases]

a version without a checksum is refused:
  config:
    apps:
      shop: {version: 1.4.3, url: "https://releases.example.com/shop-{version}.tar.gz", command: java}
  want:
    problems: [checksum]

an application without a command is refused:
  config:
    apps:
      shop: {version: 1.4.3}
  want:
    problems: [app.apps.shop]

an application is removed:
  config:
    apps: {shop: {absent: yes}}
  state:
    from: applied
    file:
      /etc/systemd/system/shop.service: {content: old}
      /etc/shop.env: {content: old}
      /opt/shop: {type: directory}
    service.systemd:
      shop.service: {load: loaded, active: active, sub: running, file: enabled}

a migration, a worker and a timer:
  config:
    apps:
      shop:
        version: v2
        url: file:///srv/shop-{version}.tar.gz
        command: bin/shop
        health: http://localhost:8080/health
        health_text: version {version}
        settings: {ExecStartPre: /bin/true, MemoryMax: 1G}
        before_switch: {migrate: {command: bin/migrate --all, once: yes}}
        processes: {worker: {command: bin/worker}}
        timers: {report: {command: bin/report, schedule: daily}}

a command with several lines is refused:
  config:
    apps:
      shop: {version: v1, repository: "file:///srv/shop", command: bin/shop, timers: {report: {command: "date\ndate", schedule: daily}}}
  want:
    problems: [app.apps.shop.timers.report.command]

a percent sign reaches the program:
  config:
    apps:
      shop:
        version: v1
        repository: "file:///srv/shop"
        command: bin/shop --log %m --data %S/app/shop --listen unix:%t/shop --full 90%%
        timers: {report: {command: date +%d/%m/%Y-%Y/%m/%d/x-%S, schedule: daily}}
