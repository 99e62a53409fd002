# Fails with a line for each of $ports on which no process of $unit listens.
# shellcheck disable=SC2154 # set earlier: $unit, $ports
# shellcheck shell=sh
if command -v ss >/dev/null; then
  sockets=$(ss -Hltun --cgroup 2>/dev/null) || sockets=$(ss -Hltun) || exit 1
else
  sockets=$(cat /proc/net/tcp /proc/net/tcp6 /proc/net/udp /proc/net/udp6 2>/dev/null | while read -r _ address _ state _; do
    case $state in 0A | 07) echo "- - - - :$((0x${address##*:})) -" ;; esac
  done)
fi
status=0
for port in $ports; do
  holder=
  while read -r _ _ _ _ address _ group; do
    [ "${address##*:}" = "$port" ] || continue
    # Without the group, as on an old kernel, any process counts. PID 1 holds the sockets of socket units.
    case $group in */"$unit" | */"$unit"/* | */"${unit%.*}.socket" | */init.scope | '') continue 2 ;; esac
    holder=${group##*/}
  done <<END
$sockets
END
  echo "$unit does not listen on port $port${holder:+, $holder does}"
  status=1
done
exit $status
