# What the random data consists of. NAME and VALUE are replaced, each by one of a few words.
# Of <this|that>, one part stays.
types:
  files: |
    - {directory: /srv/NAME/conf, mode: "0750"}
    - {file: /srv/NAME/conf/a.conf, content: "VALUE"}
    - {link: /srv/NAME/current, target: VALUE}
  found: |
    - {file: /etc/found.conf, content: "VALUE", mode: "0600"}
  edits: |
    - {line: /etc/edited.conf, text: "NAME = VALUE"}
    - {line: /etc/edited.conf, text: "size = VALUE", match: "^size"}
    - {block: /etc/edited.conf, marker: "# {mark} NAME", content: "VALUE"}
  replace: |
    - {replace: /etc/replaced.conf, match: "colour = [a-z]*", text: "colour = VALUE"}
  cron: |
    - {cron: NAME, schedule: "0 3 * * *", command: echo VALUE}
  service: |
    - file: /etc/systemd/system/NAME.service
      content: |
        [Service]
        ExecStart=/usr/bin/perl -MIO::Socket -e 'my $$s = IO::Socket::INET->new(Listen => 1, LocalPort => 8099, ReuseAddr => 1) or die; sleep' VALUE
        [Install]
        WantedBy=multi-user.target
      notify: restart NAME
    - {service: NAME, running: yes, enabled: yes}
  found-service: |
    - {service: dpkg-db-backup.timer, masked: yes, running: no}
  package: |
    - package: socat
  archive: |
    - {archive: /opt/NAME-VALUE, url: "file:///root/program.tar"}
  mount: |
    - {mount: /mnt/NAME, device: tmpfs, type: tmpfs, options: size=1m, mounted: yes}
  sysctl: |
    - {sysctl: net.ipv4.tcp_keepalive_time, value: "{{ 'VALUE' | length * 100 }}"}
  timezone: |
    - timezone: Europe/Dublin
  alternative: |
    - {alternative: pager, path: /bin/true}
  repository: |
    - {repository: NAME, uris: "https://NAME.example.com/debian", suites: VALUE, options: {Enabled: "no"}}
  firewall: |
    - {firewall: NAME, ports: 8099}
  account: |
    - {group: NAME-team}
    - {user: NAME, groups: [NAME-team], comment: VALUE, shell: /bin/bash<|, password: "$6$salt$aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa">}
    - {directory: /srv/NAME-team, group: NAME-team}
    - {authorized_key: NAME, key: "KEY"}
    - {file: /etc/sudoers.d/NAME, content: "NAME ALL=(ALL) NOPASSWD: /bin/VALUE\n", mode: "0440"}
  key-of-found: |
    - {authorized_key: found, key: "KEY"}
  rights-of-found: |
    - {user: found, groups: [<adm|staff>]}
  known-host: |
    - {known_host: NAME.example.com, key: "KEY"}
  of-old-release: |
    - {file: /srv/host/site.conf, content: "VALUE"}
# A sequence has one of these, because most take long.
rare:
  certificate: |
    - {certificate: /etc/ssl/NAME.pem, self_signed: [NAME.example.com], key: /etc/ssl/private/NAME.key}
  git: |
    - package: git
    - command: git init -q /root/origin && cd /root/origin && cp ../program . && git add . && git -c user.name=a -c user.email=a commit -qm one && git tag one
      name: make a repository
      creates: /root/origin
    - {git: /opt/NAME-checkout, repository: "file:///root/origin", version: one}
  hostname: |
    - hostname: localhost
  locale: |
    - package: locales
    - locale: en_GB.ISO-8859-15
ready:
  postgresql: |
    databases: {shop: {}}
    users: {NAME: {password: secret, <attributes: [login, createdb], privileges: {shop: write}|privileges: {shop: read}>}}
  app: |
    apps:
      NAMEapp:
        version: VALUE
        url: file:///root/program.tar
        command: sleep infinity
        <processes: {worker: {command: sleep infinity}}|environment: {COLOUR: VALUE}>
  firewall: "open: {NAME-web: {ports: <8081|8082>}}"
  users: |
    groups: {NAME-ops: {}}
    accounts: {NAME-admin: {keys: ["KEY"]<|, groups: [NAME-ops], sudo: yes>}}
  mariadb: |
    databases: {shop: {}}
    users: {NAME: {password: secret<|, privileges: {"shop.*": select}>}}
  nginx: 'sites: {NAME.example.com: {redirect: "https://VALUE.example.com"}}'
  sshd: "settings: {ClientAliveInterval: <100|200>}"
  chrony: "servers: [127.0.0.1 port <1123|1124>]"
  hardening: "faillock: {deny: <5|6>}"
  restic: "{repository: /srv/backup, password: secret, paths: [/etc/VALUE.conf]}"
  redis: "{}"
  logs: "files: {NAME: {paths: [/var/log/VALUE.log]}}"
  haproxy: "{}"
  fail2ban: "{}"
  unbound: "settings: {port: 5353}"
  upgrades: "{}"
  prometheus: "{}"
  node-exporter: "{}"
  base: "{}"
