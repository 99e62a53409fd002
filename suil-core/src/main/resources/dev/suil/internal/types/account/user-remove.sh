# Removes the user $name, and sets $entry to its ID and home, and $kept_home to its own home. It ends the user's
# processes, unless another user has the same ID. Without $services, a user of system services is only closed.
# Needs user-processes.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $services
entry=$(awk -F : -v name="$name" '$1 == name { print $3 ":" $6; exit }' /etc/passwd)
uid=${entry%%:*}
# shellcheck disable=SC2034 # used later: $kept_home
kept_home=$(suil_own_home)
suil_end() {
  tries=0
  while pids=$(suil_processes) && [ -n "$pids" ] && [ $((tries += 1)) -le 30 ]; do
    # shellcheck disable=SC2086 # a list of numbers
    kill -KILL $pids 2>/dev/null || :
    sleep 0.1
  done
}
suil_delete() {
  gid=$(awk -F : -v name="$name" '$1 == name { print $3; exit }' /etc/group)
  userdel -f -- "$name"
  # With -f, it removes the group of that name even if that is the primary group of another user.
  if [ -n "$gid" ] && cut -d : -f 4 /etc/passwd | grep -qxF "$gid" && ! cut -d : -f 1 /etc/group | grep -qxF -e "$name"; then
    groupadd -o -g "$gid" -- "$name"
  fi
}
if [ -z "$entry" ]; then
  :
elif [ -n "$(suil_sharing)" ]; then
  suil_delete
elif [ "$uid" = 0 ] || [ "$services$name" = "${SUDO_USER:-${DOAS_USER:-}}" ] || [ -z "$(suil_processes; suil_units)" ]; then
  # userdel itself refuses root and the user of this session.
  userdel -- "$name"
elif [ -z "$services" ] && [ -n "$(suil_units)" ]; then
  suil_lock
  exit 0
else
  # No new login may start while the old ones end.
  usermod -L -e 1 -- "$name"
  # A unit would start its process again.
  for unit in $(suil_units); do systemctl --no-ask-password --no-block stop -- "$unit" </dev/null; done
  loginctl terminate-user "$uid" 2>/dev/null </dev/null || :
  suil_end
  suil_delete
  suil_end
  if [ -n "$pids" ]; then
    echo "$name is removed, but processes with the ID $uid still run: stop the program that starts them" >&2
    exit 1
  fi
fi
