# Kernel settings that were added to /etc/sysctl.conf by hand.
# shellcheck shell=sh
printf '%s\n' 'net.ipv4.tcp_syncookies=0' 'net.ipv4.ip_default_ttl = 65' >>/etc/sysctl.conf
ln -sf ../sysctl.conf /etc/sysctl.d/99-sysctl.conf
sysctl -q -p
