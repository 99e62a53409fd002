# bob has a service that restarts, a crontab and linger. upload has the ID of www-data, which runs a site.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install cron
useradd -m bob
useradd -m -o -u 33 -g www-data upload
echo welcome >/home/upload/index.html
echo '@reboot sleep infinity' | crontab -u bob -
mkdir -p /var/lib/systemd/linger
touch /var/lib/systemd/linger/bob
for service in bot:bob:always site:www-data:no; do
  user=${service#*:}
  printf '[Unit]\nStartLimitIntervalSec=0\n[Service]\nUser=%s\nRestart=%s\nRestartSec=0\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' \
    "${user%:*}" "${user#*:}" >"/etc/systemd/system/${service%%:*}.service"
  systemctl enable --now "${service%%:*}"
done
