# Prints each of $ports on which the processes of $unit do not listen.
# shellcheck disable=SC2154
# shellcheck shell=sh
sockets=$(ss -Hltn --cgroup 2>/dev/null) wrong=
for port in $ports; do
  holder=
  while read -r _ _ _ address _ group; do
    [ "${address##*:}" = "$port" ] || continue
    # An old kernel does not name the group.
    case $group in */"$unit" | */"$unit"/* | '') continue 2 ;; esac
    holder=${group##*/}
  done <<END
$sockets
END
  echo "$unit does not listen on port $port${holder:+, $holder does}"
  wrong=yes
done
[ -z "$wrong" ]
