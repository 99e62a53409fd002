# Prints the frontends of a haproxy.cfg that was made by hand, with their addresses.
# shellcheck shell=sh
[ -f /etc/haproxy/haproxy.cfg ] && read -r first </etc/haproxy/haproxy.cfg || exit 0
case $first in '# Changes made here by hand'*) exit ;; esac
awk '$1 == "frontend" || $1 == "listen" { section = $1 " " $2 } $1 == "bind" { print section " (" $2 ")" }' \
  /etc/haproxy/haproxy.cfg
