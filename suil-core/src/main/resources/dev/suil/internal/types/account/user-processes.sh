# Functions that find what runs as the user $name with the ID $uid.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $uid
suil_sharing() {
  { cat /etc/passwd; getent passwd 2>/dev/null || :; } |
    awk -F : -v name="$name" -v uid="$uid" '$3 == uid && $1 != name && !seen[$1]++ { printf "%s ", $1 }'
}
# Prints the home of the user if it is the user's own, and not a folder such as /var/www. For a user who is gone, that
# is a folder in /home whose owner has no name.
suil_own_home() {
  own_home=$(awk -F : -v name="$name" '$1 == name { sub("/+$", "", $6); print $6; exit }' /etc/passwd)
  [ -n "$uid" ] || own_home=/home/$name
  case $own_home in /home/?* | /*/"$name") ;; *) return 0 ;; esac
  [ -d "$own_home" ] && [ ! -L "$own_home" ] || return 0
  home_owner=$(stat -c %u "$own_home")
  [ "$home_owner" = "${uid:-$home_owner}" ] && [ "$home_owner" != 0 ] || return 0
  { cat /etc/passwd; getent passwd "$home_owner" 2>/dev/null || :; } |
    home=$own_home/ awk -F : -v name="$name" -v uid="$home_owner" '
      $1 != name && ($3 == uid || index($6 "/", ENVIRON["home"]) == 1) { shared = 1 }
      END { if (!shared) print substr(ENVIRON["home"], 1, length(ENVIRON["home"]) - 1) }'
}
# In a container, the same ID belongs to another user.
suil_processes() {
  # shellcheck disable=SC2013 # the paths have no spaces
  for status in $(grep -l "^Uid:[[:space:]]*${uid}[[:space:]]" /proc/[0-9]*/status 2>/dev/null); do
    process=${status%/status}
    # shellcheck disable=SC3013 # dash and BusyBox have -ef
    if [ "$process/ns/pid" -ef /proc/self/ns/pid ]; then echo "${process#/proc/}"; fi
  done
}
# A unit that only starts a process for the user, as cron does, is not the user's.
suil_units() {
  [ -d /run/systemd/system ] || return 0
  systemctl show -p Id,User,ActiveState '*.service' | awk -v RS= -F '\n' -v name="$name" -v uid="$uid" '{
    for (i = 1; i <= NF; i++) { split($i, pair, "="); is[pair[1]] = pair[2] }
    if ((is["User"] == name || is["User"] == uid) && is["ActiveState"] ~ /^(activ|reload)/ && is["Id"] !~ /^user@/)
      printf "%s ", is["Id"]
  }'
}
