# Sets up the prerequisites for the example of the type $1.
set -e
export DEBIAN_FRONTEND=noninteractive HOME=/root GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b
case $1 in
  all)
    apt-get update -q
    apt-get install -y -q curl git locales nginx-light
    ;;
  file)
    mkdir -p /opt/app
    printf '[Service]\nExecStart=/usr/bin/sleep infinity\n' >/opt/app/app.service
    ;;
  archive)
    printf '[Service]\nExecStart=/usr/bin/sleep infinity\n' >/etc/systemd/system/prometheus.service
    systemctl daemon-reload
    ;;
  git)
    git init -q -b main /srv/origin
    cd /srv/origin
    git commit -q --allow-empty -m one
    git tag v1.4.2
    git commit -q --allow-empty -m two
    ;;
  package) dpkg --purge curl ;;
  mount) mkdir -p /mnt/old ;;
  firewall) apt-get install -y -q nftables ;;
  certificate) openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -days 30 -keyout /etc/ssl/private/a -out /etc/ssl/site.pem ;;
  http) echo Welcome >/var/www/html/health ;;
  authorized_key)
    useradd --create-home ci
    mkdir -p /etc/ssh/authorized_keys
    ;;
  alternative)
    ln -s /bin/true /usr/bin/vim.basic
    update-alternatives --install /usr/bin/editor editor /usr/bin/vim.basic 30
    ;;
  postgresql_user)
    apt-get install -y -q postgresql
    runuser -u postgres -- createdb shop
    ;;
  mariadb_user) apt-get install -y -q mariadb-server ;;
  command)
    printf '#!/bin/sh\ntouch /var/lib/index\n' >/usr/bin/build-index
    chmod +x /usr/bin/build-index
    ;;
  wait_for)
    mkdir -p /run/app
    touch /run/app/ready
    ln -s /bin/true /usr/bin/etcdctl
    ;;
esac
