# `suil_add` adds a user. If the script fails later, the user and the new home are removed again.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name
# Sets $was to the home of the user $name, and $gid to the ID of the group with that name.
suil_find() {
  suil_found=$(awk -F : -v name="$name" '
    $1 == name "" && !seen[FILENAME]++ { if (FILENAME == "/etc/group") gid = $3; else user = "user:" $6 }
    END { print gid ":" user }' /etc/passwd /etc/group)
  gid=${suil_found%%:*}
  # shellcheck disable=SC2034 # used later: $was
  was=${suil_found##*:}
}
suil_has() { case $1=$suil_found in /etc/passwd=*:user:* | /etc/group=[0-9]*) ;; *) return 1 ;; esac; }
suil_find
suil_drop() {
  suil_find
  suil_has /etc/passwd || return 0
  [ -z "$make_home" ] || set -- -r
  userdel "$@" -- "$name" >/dev/null 2>&1 || :
  # It takes the group of that name along.
  suil_find
  [ -z "$had_group" ] || suil_has /etc/group || groupadd -g "$had_group" -- "$name"
}
suil_add() {
  [ -n "$home" ] || home=${suil_homes:-$(useradd -D | sed -n 's/^HOME=//p')}/$name
  had_group=$gid
  returns=
  [ ! -e "$home" ] || returns=${make_home:-unasked} make_home=
  if [ -n "$make_home" ]; then
    [ "${home%/*}/" = "${suil_safe_homes:-}" ] || suil_alone "$home" 'set create_home: false, and declare the home as a directory'
    set -- -m "$@"
  else
    set -- -M "$@"
  fi
  trap '[ $? = 0 ] || suil_drop' EXIT
  trap 'exit 1' HUP INT TERM
  useradd "$@" -- "$name"
  [ -z "$returns" ] || suil_give_back
}
