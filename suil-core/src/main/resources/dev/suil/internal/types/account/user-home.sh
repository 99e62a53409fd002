# Creates the folder $home before it becomes the home of an existing user. A user who logs in with a key always needs it.
# It goes again if usermod fails.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $home, $make_home, $was
suil_needs_home() {
  if [ -s "$was/.ssh/authorized_keys" ]; then
    suil_alone "$home" 'declare the new home as a directory before the user' || exit
  else
    [ -n "$make_home" ] && suil_alone "$home" '' 2>/dev/null
  fi
}
if [ -n "$was" ] && [ "${home:-$was}" != "$was" ] && [ "$home" != /nonexistent ] && ! suil_is "$home" && suil_needs_home; then
  mode=$(awk '$1 == "HOME_MODE" { print $2 }' /etc/login.defs 2>/dev/null) || :
  (umask 022 && mkdir -p "${home%/*}/")
  mkdir -m "${mode:-755}" "$home"
  trap '[ $? = 0 ] || { suil_find; [ "$was" = "$home" ] || rmdir "$home"; }' EXIT
  chown -h "$(id -u -- "$name"):$(id -g -- "$name")" "$home"
fi
