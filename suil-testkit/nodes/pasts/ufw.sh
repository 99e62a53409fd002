# ufw is switched on, and allows SSH and the port 8081.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install ufw
ufw allow 22/tcp
ufw allow 8081/tcp
ufw --force enable
systemctl enable ufw
