# Manual changes to a web server over the years: at least two of every kind.
set -e
export DEBIAN_FRONTEND=noninteractive

# Packages, one of them held.
apt-get install -qq -y curl locales nginx-light redis-server rsync tree >/dev/null 2>&1
apt-mark -qq hold tree

# Repositories with their keys.
mkdir -p /etc/apt/keyrings
cp /usr/share/keyrings/debian-archive-keyring.gpg /etc/apt/keyrings/mirror.gpg
. /etc/os-release
mirror=$(getent hosts deb.debian.org | cut -d ' ' -f 1)
cat >/etc/apt/sources.list.d/mirror.sources <<END
# our mirror
Types: deb
URIs: http://$mirror/debian
Suites: $VERSION_CODENAME
Components: main
Signed-By: /etc/apt/keyrings/mirror.gpg
END
echo "deb [signed-by=/etc/apt/keyrings/mirror.gpg] http://$mirror/debian-security $VERSION_CODENAME-security main" \
  >/etc/apt/sources.list.d/security.list
apt-get update -qq >/dev/null 2>&1

# Names, time zone and locale.
echo shop.example.com >/etc/hostname
hostname shop.example.com
sed -i 's/^127.0.1.1.*/127.0.1.1 shop.example.com shop/' /etc/hosts
echo '192.0.2.7   db.example.com db   # the database' >>/etc/hosts
ln -snf /usr/share/zoneinfo/Europe/Berlin /etc/localtime
[ ! -e /etc/timezone ] || echo Europe/Berlin >/etc/timezone
sed -i 's/^# *\(de_DE.UTF-8 UTF-8\)/\1/; s/^# *\(en_GB.UTF-8 UTF-8\)/\1/' /etc/locale.gen
locale-gen >/dev/null
update-locale LANG=de_DE.UTF-8 LC_MESSAGES=en_GB.UTF-8

# Users and groups, with keys and sudo rights.
groupadd shop
useradd -m -s /bin/bash -c 'Ann Example' -G shop,sudo -p "$(printf '%s' 'plain-Ann-0' | openssl passwd -6 -stdin)" ann
useradd -r -m -d /var/lib/hello -s /usr/sbin/nologin hello
usermod -a -G shop www-data
install -d -m 700 -o ann -g ann /home/ann/.ssh
ssh-keygen -q -t ed25519 -N '' -C ann@example.com -f /home/ann/.ssh/id_ed25519
cp /home/ann/.ssh/id_ed25519.pub /home/ann/.ssh/authorized_keys
sed 's/ann@/ann-old@/' /home/ann/.ssh/id_ed25519.pub >/home/ann/.ssh/authorized_keys2
chmod 600 /home/ann/.ssh/authorized_keys*
echo "from=\"192.0.2.*\",no-pty $(cat /home/ann/.ssh/id_ed25519.pub)" | sed 's/ann@/ann-laptop@/' >>/root/.ssh/authorized_keys
chown -R ann: /home/ann/.ssh
echo 'ann ALL=(ALL) NOPASSWD: /usr/bin/systemctl restart hello' >/etc/sudoers.d/ann
echo '%shop ALL=(www-data) NOPASSWD: ALL' >/etc/sudoers.d/shop
chmod 440 /etc/sudoers.d/*

# Changed configuration files of packages, one of them deleted.
sed -i 's/worker_connections 768/worker_connections 1024/' /etc/nginx/nginx.conf
sed -i 's/^# requirepass foobared/requirepass plain-Redis-1/; s/^# maxmemory <bytes>/maxmemory 64mb/' /etc/redis/redis.conf
rm /etc/update-motd.d/10-uname

# Files of its own, with secrets.
rm /etc/nginx/sites-enabled/default
cat >/etc/nginx/sites-available/shop <<'END'
server {
    listen 80 default_server;
    location / { return 200 "the shop of $hostname\n"; }
    location /status { proxy_set_header Authorization "Bearer plain-Token-2"; proxy_pass http://127.0.0.1:81; }
}
END
ln -s ../sites-available/shop /etc/nginx/sites-enabled/shop
mkdir -p /etc/shop/conf.d
printf '[database]\nhost = db\npassword = plain Shop 3\n' >/etc/shop/shop.conf
printf 'greeting={{ hello }}\n' >/etc/shop/conf.d/greeting.conf
chgrp -R shop /etc/shop
chmod 640 /etc/shop/shop.conf
openssl genpkey -algorithm ed25519 >/etc/ssl/private/shop.key 2>/dev/null
chmod 600 /etc/ssl/private/shop.key
echo 'db.example.com:5432:shop:shop:plain-Postgres-4' >/root/.pgpass
chmod 600 /root/.pgpass
head -c 300000 /dev/urandom >/etc/shop/large.bin

# Units, timers and drop-ins.
cat >/usr/local/bin/hello <<'END'
#!/bin/sh
while :; do echo "hello from $(id -un)" >/run/hello/state; sleep 3600; done
END
chmod 755 /usr/local/bin/hello
cat >/etc/systemd/system/hello.service <<'END'
[Service]
User=hello
RuntimeDirectory=hello
Environment=API_TOKEN=plain-Unit-5
ExecStart=/usr/local/bin/hello
[Install]
WantedBy=multi-user.target
END
printf '[Service]\nType=oneshot\nExecStart=/bin/touch /run/report\n' >/etc/systemd/system/report.service
printf '[Timer]\nOnCalendar=daily\n[Install]\nWantedBy=timers.target\n' >/etc/systemd/system/report.timer
mkdir -p /etc/systemd/system/nginx.service.d /etc/systemd/system/cron.service.d
printf '[Service]\nLimitNOFILE=4096\n' >/etc/systemd/system/nginx.service.d/limits.conf
printf '[Service]\nNice=5\n' >/etc/systemd/system/cron.service.d/nice.conf
systemctl daemon-reload

# Services that are enabled, disabled or masked, contrary to their package defaults.
systemctl -q enable --now hello report.timer
systemctl -q enable rsync
systemctl -q disable --now redis-server getty@tty1
systemctl -q mask systemd-timesyncd 2>/dev/null || ln -s /dev/null /etc/systemd/system/systemd-timesyncd.service
systemctl restart nginx cron

# Cron jobs.
printf 'PGPASSWORD=plain-Cron-6\n30 4 * * * root pg_dump shop >/var/backups/shop.sql\n' >/etc/cron.d/backup
printf '#!/bin/sh\nfind /var/tmp -mtime +30 -delete\n' >/etc/cron.daily/clean
chmod 755 /etc/cron.daily/clean
echo '@daily /usr/bin/tree /srv >/dev/null' | crontab -u ann -
echo '5 5 * * 0 curl -u shop:plain-Curl-7 https://example.com/ping' | crontab -

# Kernel settings.
printf '# for the database\nvm.swappiness=10\nnet.ipv4.ip_forward = 1\n' >/etc/sysctl.d/60-shop.conf
sysctl -q -e -w net.ipv4.ip_forward=1 vm.swappiness=10 2>/dev/null || true

# Mounts.
mkdir -p /srv/data /srv/www /var/cache/build
printf 'tmpfs\t/var/cache/build\ttmpfs\tsize=16m,nosuid\t0\t0\n/srv/data /srv/www none bind\n' >>/etc/fstab
systemctl daemon-reload
mount /var/cache/build
mount /srv/www
echo data >/srv/data/file
