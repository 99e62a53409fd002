# Drafted by 'suil import host'. Rename it, split it and shorten it before its first apply.
# After that, the keys and sudo rules that you delete from it end.
description: What was changed on web-01.example.com (Debian 13) since its installation
resources:
  # Package sources
  - file: /etc/apt/apt.conf.d/90suil-nodes
    source: etc/apt/apt.conf.d/90suil-nodes
  - file: /etc/apt/keyrings/mirror.gpg
    source: etc/apt/keyrings/mirror.gpg
  - file: /etc/apt/sources.list.d/mirror.sources
    source: etc/apt/sources.list.d/mirror.sources
  - file: /etc/apt/sources.list.d/security.list
    source: etc/apt/sources.list.d/security.list

  # Packages
  - package:
      - curl
      - locales
      - nginx-light
      - redis-server
      - rsync
    update_cache: true
  - package:
      - tree
    hold: true

  # System
  - hostname: shop.example.com
  - line: /etc/hosts
    match: "^127[.]0[.]1[.]1[[:space:]]"
    text: 127.0.1.1 shop.example.com shop
  - line: /etc/hosts
    text: "198.18.66.2\tdeb.debian.org "
  - line: /etc/hosts
    text: "198.18.66.1\tcontroller.example.com"
  - line: /etc/hosts
    text: "192.0.2.7   db.example.com db   # the database"
  - timezone: Europe/Berlin
  - locale: en_GB.UTF-8
  - locale: de_DE.UTF-8
    default: true
  - line: /etc/locale.conf
    text: LC_MESSAGES=en_GB.UTF-8
    create: true

  # Kernel settings
  - sysctl: vm.swappiness
    value: 10
    file: /etc/sysctl.d/60-shop.conf
  - sysctl: net.ipv4.ip_forward
    value: 1
    file: /etc/sysctl.d/60-shop.conf

  # Mounts
  - mount: /var/cache/build
    device: tmpfs
    type: tmpfs
    options:
      - size=16m
      - nosuid
    mounted: true
  - directory: /srv/data
  - mount: /srv/www
    device: /srv/data
    type: none
    options: bind
    mounted: true

  # Users and groups
  - group: shop
  - user: www-data
    groups:
      - shop
  - user: deploy
    groups:
      - sudo
    shell: /bin/bash
    password: "{{ secrets.deploy_password }}"
  - user: admin
    groups:
      - sudo
    shell: /bin/bash
    password: "{{ secrets.admin_password }}"
  - user: ann
    comment: Ann Example
    groups:
      - shop
      - sudo
    shell: /bin/bash
    password: "{{ secrets.ann_password }}"
  - user: hello
    system: true
    home: /var/lib/hello
    create_home: true
    shell: /usr/sbin/nologin
  - authorized_key: root
    key:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDaLxbM7lSHt+J5ECYSB3ICHWqtrRLvnRnOTCr7vNsov suil-nodes
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA2evPbd50/jG6W3lrZVi28x86s+VVeIVW/1HGpMy7C7 suil-nodes-encrypted
      - from="192.0.2.*",no-pty ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGs0RsXHi70bb12f4ulMEYzSe7eoofi9GYQj2jsVdo0u ann-laptop@example.com
  - authorized_key:
      - deploy
      - admin
    key:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDaLxbM7lSHt+J5ECYSB3ICHWqtrRLvnRnOTCr7vNsov suil-nodes
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA2evPbd50/jG6W3lrZVi28x86s+VVeIVW/1HGpMy7C7 suil-nodes-encrypted
  - authorized_key: ann
    key:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGs0RsXHi70bb12f4ulMEYzSe7eoofi9GYQj2jsVdo0u ann@example.com
  - file: /etc/sudoers.d/ann
    source: etc/sudoers.d/ann
    mode: "0440"
  - file: /etc/sudoers.d/deploy
    source: etc/sudoers.d/deploy
    mode: "0440"
  - file: /etc/sudoers.d/shop
    source: etc/sudoers.d/shop
    mode: "0440"
  - directory: /home/ann/.ssh
    owner: ann
    group: ann
    mode: "0700"
  - file: /home/ann/.ssh/id_ed25519
    content: "{{ secrets.id_ed25519 }}"
    owner: ann
    group: ann
    mode: "0600"
  - file: /home/ann/.ssh/id_ed25519.pub
    content: "{{ secrets.id_ed25519_pub }}"
    owner: ann
    group: ann
    mode: "0644"
  - file: /root/.pgpass
    content: "{{ secrets.pgpass }}"
    mode: "0600"

  # Programs
  - file: /usr/local/bin/hello
    source: usr/local/bin/hello
    mode: "0755"

  # nginx
  - notify: reload nginx
    resources:
      - file: /etc/nginx/sites-available/shop
        template: etc/nginx/sites-available/shop
        mode: "0644"
      - file: /etc/nginx/sites-enabled/default
        absent: true
      - link: /etc/nginx/sites-enabled/shop
        target: ../sites-available/shop

  # Other files
  - file: /etc/redis/redis.conf
    content: "{{ secrets.redis_conf }}"
    owner: redis
    group: redis
    mode: "0640"
  - directory: /etc/shop
    group: shop
  - directory: /etc/shop/conf.d
    group: shop
  - file: /etc/shop/conf.d/greeting.conf
    source: etc/shop/conf.d/greeting.conf
    group: shop
  - file: /etc/shop/shop.conf
    content: "{{ secrets.shop_conf }}"
    group: shop
    mode: "0640"
  - file: /etc/ssl/private/shop.key
    content: "{{ secrets.id_ed25519 }}"
    mode: "0600"
  - file: /etc/update-motd.d/10-uname
    absent: true

  # Cron jobs
  - file: /etc/cron.d/backup
    template: etc/cron.d/backup
    mode: "0644"
  - file: /etc/cron.daily/clean
    source: etc/cron.daily/clean
    mode: "0755"
  - file: /var/spool/cron/crontabs/ann
    content: "{{ secrets.ann }}"
    owner: ann
    group: crontab
    mode: "0600"
  - file: /var/spool/cron/crontabs/root
    content: "{{ secrets.root }}"
    group: crontab
    mode: "0600"

  # Services
  - notify: restart cron
    resources:
      - directory: /etc/systemd/system/cron.service.d
      - file: /etc/systemd/system/cron.service.d/nice.conf
        source: etc/systemd/system/cron.service.d/nice.conf
  - file: /etc/systemd/system/hello.service
    template: etc/systemd/system/hello.service
    mode: "0644"
    notify: restart hello
  - notify: restart nginx
    resources:
      - directory: /etc/systemd/system/nginx.service.d
      - file: /etc/systemd/system/nginx.service.d/limits.conf
        source: etc/systemd/system/nginx.service.d/limits.conf
  - file: /etc/systemd/system/report.service
    source: etc/systemd/system/report.service
  - file: /etc/systemd/system/report.timer
    source: etc/systemd/system/report.timer
    notify: restart report.timer
  - service:
      - apt-daily-upgrade.timer
      - apt-daily.timer
      - dpkg-db-backup.timer
      - e2scrub_all.timer
      - fstrim.timer
      - man-db.timer
      - systemd-timesyncd
    masked: true
  - service:
      - getty@tty1
      - redis-server
    running: false
    enabled: false
  - service:
      - hello
      - report.timer
    running: true
    enabled: true
  - service: rsync
    enabled: true

# Left out:
# - written by programs: /etc/.pwd.lock, /etc/.updated, /etc/group and 15 more
# - identity of the host: /etc/machine-id, /etc/ssh/ssh_host_ecdsa_key, /etc/ssh/ssh_host_ecdsa_key.pub and 4 more
# - network and disks of the host: /etc/resolv.conf
# - passwords: root
# - too large: /etc/shop/large.bin
# - data and programs: /srv/data, /srv/www

# data/main.yaml
# files/etc/apt/apt.conf.d/90suil-nodes
# files/etc/apt/keyrings/mirror.gpg
# files/etc/apt/sources.list.d/mirror.sources
# files/etc/apt/sources.list.d/security.list
# files/etc/cron.daily/clean
# files/etc/shop/conf.d/greeting.conf
# files/etc/sudoers.d/ann
# files/etc/sudoers.d/deploy
# files/etc/sudoers.d/shop
# files/etc/systemd/system/cron.service.d/nice.conf
# files/etc/systemd/system/nginx.service.d/limits.conf
# files/etc/systemd/system/report.service
# files/etc/systemd/system/report.timer
# files/usr/local/bin/hello
# templates/etc/cron.d/backup
# templates/etc/nginx/sites-available/shop
# templates/etc/systemd/system/hello.service
