# `suil_add` adds a user. If the script fails later, the user and the new home are removed again.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name
suil_has() { cut -d: -f1 "$1" | grep -q -x -F -e "$name"; }
suil_drop() {
  suil_has /etc/passwd || return 0
  [ -z "$make_home" ] || set -- -r
  userdel "$@" -- "$name" >/dev/null 2>&1 || :
  # It takes the group of that name along.
  [ -z "$had_group" ] || suil_has /etc/group || groupadd -g "$had_group" -- "$name"
}
suil_add() {
  [ -n "$home" ] || home=$(useradd -D | sed -n 's/^HOME=//p')/$name
  had_group=$(awk -F : -v name="$name" '$1 == name { print $3 }' /etc/group)
  [ ! -e "$home" ] || make_home=
  if [ -n "$make_home" ]; then
    suil_alone "$home" 'set create_home: false, and declare the home as a directory'
    set -- -m "$@"
  else
    set -- -M "$@"
  fi
  trap '[ $? = 0 ] || suil_drop' EXIT
  trap 'exit 1' HUP INT TERM
  useradd "$@" -- "$name"
}
