# Prints the addresses that close when the module first writes $file with $port and $address.
# shellcheck disable=SC2154
# shellcheck shell=sh
[ ! -e "$file" ] || exit 0
pid=$(systemctl show -P MainPID mariadb)
ss -Hltnp | awk -v pid="pid=$pid," -v port="$port" -v address="$address" '
  !index($0, pid) || $4 ~ /:456[78]$/ { next } # the ports of Galera
  $4 !~ ":" port "$" { print $4 " closes: set mariadb.settings.port to keep it"; next }
  address == "127.0.0.1" && $4 != address ":" port { print $4 " closes: list its clients in mariadb.allow" }'
