# A part of undo.sh: saves and restores users and groups.
# shellcheck disable=SC2154,SC2034 # undo.sh has the variables
# shellcheck shell=sh

account_files='passwd shadow group gshadow subuid subgid'
homes='' known_homes=''

# Saves the account files once, and the name of a user or group that is new.
accounts() {
  [ -e "$undo/accounts" ] || for name in $account_files; do
    file "/etc/$name"
    : >"$item.whole"
  done
  printf '%s\n' "$1" >>"$undo/accounts"
}
# Sets $home for the user $1, who is local or is added by this operation.
find_home() {
  [ -n "$known_homes" ] || known_homes=$nl$(cut -d : -f 1,6 /etc/passwd)$nl
  home=
  case $known_homes in *"$nl$1:"*)
    set -f
    IFS=$nl
    for line in $known_homes; do case $line in "$1:"*) home=${line#*:}; break ;; esac; done
    unset IFS
    set +f
  esac
}

# Saves a user who is added or changed. A new user's home is created too: $2, or the default of useradd.
user() {
  accounts "$1"
  find_home "$1"
  [ -z "$home" ] || return 0
  [ -n "$2$homes" ] || homes=$(useradd -D | sed -n 's/^HOME=//p')
  home=${2:-$homes/$1}
  known_homes=$known_homes$1:$home$nl
  suil_is "$home" || { tree "$home"; printf '%s\n' "$1" >"$item.user"; }
}
# Saves a path such as ~ann/.ssh/known_hosts with the function $1.
in_home() {
  name=${2%%/*}
  find_home "${name#?}"
  [ -n "$home" ] || home=$(getent passwd -- "${name#?}" | cut -d : -f 6)
  expanded=${home%/}${2#"$name"}
  [ -z "$home" ] || [ -z "$expanded" ] || "$1" "$expanded"
}

note_accounts() { for name in $account_files; do cp "/etc/$name" "$undo/$name.now"; done; }
# After note_accounts and the restore: adds the users and groups that packages have created meanwhile. The packages
# stay, and need them. So does data.
keep_accounts() {
  for name in $account_files; do
    if [ ! -e "$undo/$name.now" ] || [ ! -e "/etc/$name" ]; then continue; fi
    if [ -s "$undo/data-owners" ]; then grep -vxF -f "$undo/data-owners"; else cat; fi <"$undo/accounts" |
      awk -F : 'FILENAME != ARGV[3] { is[$1]; next } !($1 in is)' - "/etc/$name" "$undo/$name.now" >"$undo/more"
    cat "$undo/more" >>"/etc/$name"
  done
}
