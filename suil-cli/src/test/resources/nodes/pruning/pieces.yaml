# What the random data consists of. NAME and VALUE are replaced, each by one of a few words.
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
    - {user: NAME, groups: [NAME-team], comment: VALUE}
    - {authorized_key: NAME, key: "KEY"}
    - {file: /etc/sudoers.d/NAME, content: "NAME ALL=(ALL) NOPASSWD: /bin/VALUE\n", mode: "0440"}
  key-of-found: |
    - {authorized_key: found, key: "KEY"}
ready:
  haproxy: {}
  logs: {files: {NAME: {paths: [/var/log/VALUE.log]}}}
  nginx: {sites: {NAME.example.com: {redirect: "https://VALUE.example.com"}}}
  node-exporter: {}
  postgresql: {databases: {shop: {}}, users: {NAME: {password: secret, privileges: {shop: read}}}}
  mariadb: {databases: {shop: {}}, users: {NAME: {password: secret, privileges: {"shop.*": select}}}}
  prometheus: {}
  redis: {}
  fail2ban: {}
  upgrades: {}
  unbound: {settings: {port: 5353}}
  restic: {repository: /srv/backup, password: secret, paths: [/etc/VALUE.conf]}
