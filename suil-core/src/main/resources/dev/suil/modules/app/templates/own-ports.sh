# Prints each NAME:PORT of $apps whose service does not listen. It may listen elsewhere if a proxy has the port.
# shellcheck disable=SC2154
# shellcheck shell=sh
sockets=$(ss -Hltn --cgroup 2>/dev/null) wrong=
for app in $apps; do
  name=${app%:*} port=${app#*:} holder='' listens=''
  while read -r _ _ _ address _ group; do
    [ -n "$address" ] || continue
    # An old kernel does not name the group.
    case $group in */"$name".service | */"$name".service/* | */"$name".socket | '') listens=yes ;; esac
    [ "${address##*:}" != "$port" ] || holder=${group##*/}
  done <<END
$sockets
END
  [ -z "$listens" ] || continue
  # Behind a proxy, it may have a Unix socket.
  if [ -n "$holder" ]; then
    ! ss -Hlxp | grep -o 'pid=[0-9]*' | sed 's|pid=\(.*\)|/proc/\1/cgroup|' | xargs cat 2>/dev/null |
      grep -q "/$name\.service" || continue
  fi
  echo "$name does not listen on port $port${holder:+, $holder does}"
  wrong=yes
done
[ -z "$wrong" ]
