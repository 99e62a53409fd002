# A rule that was made by hand rotates /srv/shop/log, and a late drop-in sets the size of the journal.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install logrotate
mkdir -p /srv/shop/log /etc/systemd/journald.conf.d
echo order >/srv/shop/log/orders.log
printf '%s\n' '/srv/shop/log/*.log {' 'rotate 90' 'copytruncate' '}' >/etc/logrotate.d/webshop
printf '%s\n' '[Journal]' 'SystemMaxUse=50M' >/etc/systemd/journald.conf.d/size.conf
systemctl restart systemd-journald
