# Closes the account $name, and gives it the comment $mark. Its ID and its files stay. With $needed, so do its jobs.
# Needs user-processes.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $mark
needed=${needed:-}
uid=$(awk -F : -v name="$name" '$1 == name { print $3; exit }' /etc/passwd)
[ -n "$uid" ] || exit 0
for shell in /usr/sbin/nologin /sbin/nologin /bin/false; do [ ! -x "$shell" ] || break; done
usermod -p '!*' -G '' -s "$shell" -c "$mark" -- "$name"
# An expired account cannot log in with a key or a certificate either.
[ -n "$needed" ] || usermod -e 1 -- "$name"
for folder in /var/spool/cron/crontabs /var/spool/cron/tabs /var/spool/cron; do
  if [ -n "$needed" ] || [ ! -f "$folder/$name" ]; then continue; fi
  mkdir -p /var/backups
  copy=$(mktemp "/var/backups/crontab-$name.XXXXXX")
  (suil_enter "$folder"; suil_open "$name"; cat <&9 >"$copy"; rm -f -- "./$name")
done
if [ -z "$needed" ] && [ -e "/var/lib/systemd/linger/$name" ]; then
  loginctl disable-linger -- "$name" 2>/dev/null </dev/null || :
  rm -f "/var/lib/systemd/linger/$name"
fi
if [ "$uid" != 0 ] && [ -z "$(suil_sharing)" ]; then
  # A system service is not a login: root has set it up.
  services=$(for unit in $(suil_units); do echo "/$unit"; done)
  [ -n "$needed" ] || loginctl terminate-user "$uid" 2>/dev/null </dev/null || :
  tries=0
  while :; do
    left=
    for pid in $(suil_processes); do
      if [ -n "$services" ] && grep /system.slice/ "/proc/$pid/cgroup" | grep -qF -e "$services"; then continue; fi
      if [ -n "$needed" ] && grep -qE '/(user@[0-9]+|crond?)[.]service' "/proc/$pid/cgroup"; then continue; fi
      if grep -q '^State:[[:space:]]*[^Z[:space:]]' "/proc/$pid/status" && kill -KILL "$pid"; then left=yes; fi
    done 2>/dev/null
    [ -n "$left" ] || break
    if [ $((tries += 1)) -gt 30 ]; then
      echo "$name is closed, but processes with the ID $uid still run: stop the program that starts them" >&2
      exit 1
    fi
    sleep 0.1
  done
fi
# Only this password field says that every step has succeeded.
usermod -p '!' -- "$name"
