# Creates the folder $home before it becomes the home of an existing user. It is left out if others could replace it.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $home, $make_home
was=$(awk -F : -v name="$name" '$1 == name { print $6; exit }' /etc/passwd)
if [ -n "$make_home" ] && [ -n "$was" ] && [ "${home:-$was}" != "$was" ] && [ "$home" != /nonexistent ] &&
  ! suil_is "$home" && suil_alone "$home" '' 2>/dev/null; then
  mode=$(awk '$1 == "HOME_MODE" { print $2 }' /etc/login.defs 2>/dev/null) || :
  (umask 022 && mkdir -p "${home%/*}/")
  mkdir -m "${mode:-755}" "$home"
  chown -h "$(id -u -- "$name"):$(id -g -- "$name")" "$home"
fi
