# Prints what a host is like, one thing on each line. The programs themselves answer, not suil.
# shellcheck shell=sh
cd / || exit 1
find /etc /srv /opt /mnt /usr/local -xdev -type l -printf 'path %p link %l\n' -o -printf 'path %p %y %m %u\n'
find /etc /srv /opt /mnt /usr/local -xdev -type f -exec md5sum {} + | awk '{ print "path", $2, "content", $1 }'
dpkg-query -W -f '${Conffiles}\n' | awk 'NF { print "packaged", $1, "content", $2 }'
systemctl list-units --type service,timer,socket --state active --plain --no-legend |
  awk '$1 !~ /^(user|systemd-|getty|console|run-)/ && $4 != "exited" { print "unit", $1 }'
ss -Hltn | awk '{ sub(/.*:/, "", $4); print "port", $4 }'
awk '$2 ~ "^/mnt" { print "mount", $2 }' /proc/self/mounts
echo "sysctl $(cat /proc/sys/net/ipv4/tcp_keepalive_time)"
apt-mark showmanual | sed 's/^/package /'
for name in alpha beta found; do
  sudo -l -U "$name" 2>/dev/null | sed -n "s/.*NOPASSWD: /sudo $name /p"
  ! PGPASSWORD=secret psql -h 127.0.0.1 -U "$name" shop -c '' 2>/dev/null || echo "login postgresql $name"
  ! mariadb --no-defaults -u "$name" -psecret shop -e 'do 1' 2>/dev/null || echo "login mariadb $name"
done
