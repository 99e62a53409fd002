# Every type but nixos, for bare-host. An apply marks all items as started, and ends at the first, which copies the marks.
resources:
  - {command: cp /srv/state/steps /srv/steps && false, once: yes}
  - {command: "true", name: migrate, triggers: "1", irreversible: yes, notify: [count, restart example], once: yes}
  - {command: "true", name: build, creates: /srv/app/*.o, unless: "false", chdir: /srv, as: root, once: yes}
  - {group: shop, gid: 2000, once: yes}
  - {user: ann, uid: 2000, groups: [shop], home: /srv/ann, once: yes}
  - {authorized_key: ann, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B, once: yes}
  - {known_host: git.example.com, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B, once: yes}
  - {directory: /srv/app, mode: "0750", recurse: yes, once: yes}
  - {file: /srv/app/plain, content: "a\n", once: yes}
  - {file: /srv/app/binary, content: "\0", once: yes}
  - {file: /srv/app/fetched, url: "file:///srv/fetched", once: yes}
  - {file: /etc/ssh/sshd_config, content: "Port 22\n", once: yes}
  - {link: /srv/app/link, target: plain, once: yes}
  - {line: /etc/fstab, text: "# a", once: yes}
  - {block: /srv/app/blocks, content: b, create: yes, once: yes}
  - {replace: /etc/os-release, match: bookworm, text: other, once: yes}
  - {archive: /srv/unpacked, url: "file:///srv/app.tar", strip: 1, once: yes}
  - {git: /srv/tree, repository: /srv/repository, version: v1, once: yes}
  - {repository: example, uris: "https://packages.example.com", suites: stable, components: main, key_url: "file:///srv/key", once: yes}
  - {package: example, once: yes}
  - {upgrade: all, once: yes}
  - {service: example, running: yes, enabled: yes, once: yes}
  - {cron: backup, schedule: 30 4 * * *, command: /srv/backup, once: yes}
  - {firewall: web, ports: [22, 80], once: yes}
  - {firewall: default, policy: drop, once: yes}
  - {certificate: /srv/app/own.pem, self_signed: www.example.com, key: /srv/app/own.key, once: yes}
  - {certificate: /srv/app/other.pem, days: 14, once: yes}
  - {postgresql_user: shop, once: yes}
  - {postgresql_database: shop, owner: shop, once: yes}
  - {mariadb_user: shop, once: yes}
  - {mariadb_database: shop, once: yes}
  - {selinux_boolean: httpd_can_network_connect, enabled: yes, once: yes}
  - {selinux_port: 2222, type: ssh_port_t, once: yes}
  - {selinux_fcontext: /srv/app, type: httpd_sys_content_t, once: yes}
  - {sysctl: example.value, value: 10, once: yes}
  - {mount: /srv/mounted, device: tmpfs, type: tmpfs, mounted: yes, once: yes}
  - {hostname: other, once: yes}
  - {timezone: UTC, once: yes}
  - {locale: en_GB.UTF-8, default: yes, once: yes}
  - {alternative: example, path: /srv/app/plain, once: yes}
  - {run_handlers: yes, once: yes}
  - {wait_for: /srv/ready, once: yes}
  - {wait_for: 5432, once: yes}
  - {wait_for: "127.0.0.2:5432", once: yes}
  - {http: "http://localhost/health", status: 200, contains: fine, once: yes}
  - {assert: it listens, unit: example, listens: 80, once: yes}
  - {assert: it works, command: "false", once: yes}
  - {risk: jobs are replaced, command: echo backup, once: yes}
  - compose: shop
    once: yes
    folder: /srv/shop
    engine: podman
    secrets: {word: public}
    content: |
      services:
        db: {image: "localhost/db:1", restart: always}
        web: {image: "localhost/shop:1", restart: always, depends_on: {db: {condition: service_healthy}}}
handlers:
  count: {command: echo ran}
