# A script built a shop: people with keys, passwords and sudo, nginx with releases, and two databases with accounts.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install curl mariadb-server nginx postgresql rsync
# Each word `theirs-NAME` marks bytes that suil has not written.
address=$(hostname -I | cut -d' ' -f1)

# max has only a key so far. Clients log in all the time, so a login is cheap, and a refusal is quick.
mkdir -m 700 /root/people
for name in ann lee kim max; do
  ssh-keygen -q -t ed25519 -N '' -C "$name" -f "/root/people/$name"
done
for name in ann lee kim; do
  useradd -m -s /bin/bash -p "$(openssl passwd -6 -salt pepper "$name-secret")" "$name"
  install -d -o "$name" -g "$name" -m 700 "/home/$name/.ssh"
  install -o "$name" -g "$name" -m 600 "/root/people/$name.pub" "/home/$name/.ssh/authorized_keys"
done
usermod -a -G sudo ann
echo 'lee ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/lee
printf '%s\n' '# theirs-rules' 'kim ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/team
chmod 440 /etc/sudoers.d/lee /etc/sudoers.d/team
sed -i 's/pam_unix.so/& nodelay/' /etc/pam.d/common-auth
sed -i '/pam_systemd/d' /etc/pam.d/common-session

for release in 1 2; do
  mkdir -p "/srv/store/releases/$release"
  echo "shop theirs-page$release" >"/srv/store/releases/$release/index.html"
  echo "theirs-settings$release" >"/srv/store/releases/$release/app.conf"
done
echo theirs-robots >/srv/store/releases/2/robots.txt
ln -s releases/1 /srv/store/current
install -d -o www-data /opt/site/uploads
echo site >/opt/site/index.html
rm /etc/nginx/sites-enabled/default
echo 'server { listen 8081; root /srv/store/current; }' >/etc/nginx/conf.d/store.conf
systemctl restart nginx

runuser -u postgres -- psql -q -v ON_ERROR_STOP=1 <<'END'
CREATE ROLE shop LOGIN PASSWORD 'shop-secret';
CREATE ROLE report LOGIN PASSWORD 'report-secret';
CREATE DATABASE orders OWNER shop;
\c orders
ALTER DEFAULT PRIVILEGES FOR ROLE shop GRANT SELECT ON TABLES TO report;
END

printf '%s\n' '[mysqld]' 'bind-address = *' 'skip-name-resolve' 'innodb_log_file_size = 8M' \
  >/etc/mysql/mariadb.conf.d/60-shop.cnf
systemctl restart mariadb
mariadb <<END
CREATE DATABASE orders;
GRANT ALL ON orders.* TO shop@'127.0.0.1' IDENTIFIED BY 'shop-secret';
GRANT ALL ON orders.* TO shop@'$address' IDENTIFIED BY 'shop-secret';
GRANT SELECT ON orders.* TO report@'127.0.0.1' IDENTIFIED BY 'report-secret';
END
