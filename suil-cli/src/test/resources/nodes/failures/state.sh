# Prints what an apply could change on this host. Left out: times, logs, caches, what suil records, and git's objects, which
# it removes itself.
find / -xdev \( -path /proc -o -path /sys -o -path /run -o -path /var/log -o -path /var/cache -o -path /var/lib/suil \
  -o -path /var/lib/apt -o -path /var/lib/dpkg -o -path /var/lib/systemd -o -path /tmp/systemd-private-\* \
  -o -path /var/tmp/systemd-private-\* -o -path '*/.git/objects' \) -prune -o -type d -printf '%p %m %u:%g\n' -o -printf '%p %y %m %u:%g %s %l\n' |
  grep -v -e '^/etc/[a-z]*- ' | sort
find /etc /srv /home /root /opt /usr/local -xdev -type f ! -path '/etc/*-' ! -path '*/.git/objects/*' -exec sha256sum {} + | sort -k 2
grep -v ' /run/user/' /proc/self/mounts
cat /proc/sys/net/ipv4/ip_forward /proc/sys/net/ipv4/ip_default_ttl /proc/sys/net/ipv4/tcp_congestion_control
hostname
dpkg-query -W -f '${Package} ${Version} ${db:Status-Abbrev}\n'
# This is the data behind apt-mark showmanual, and is a hundred times faster to read.
sed -n '/^Package/h;/^Auto-Installed/{H;x;s/\n/ /;p}' /var/lib/apt/extended_states | sort
systemctl is-enabled broken
systemctl is-active broken | sed 's/failed/inactive/'
locale -a 2>/dev/null
