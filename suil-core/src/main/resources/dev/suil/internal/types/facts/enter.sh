# Enters folders and opens files without following the links of other users. See OtherUsers.
# shellcheck shell=sh
suil_fail() { echo "$1" >&2; exit 1; }
suil_is() { [ -e "$1" ] || [ -L "$1" ]; }
suil_is_folder() { [ -d "$1" ] && [ ! -L "$1" ]; }
suil_own() {
  # shellcheck disable=SC2046 # split into words on purpose
  set -- "$1" $(stat -c '%u %a' "$1")
  { [ "$2" = 0 ] || [ -O "$1" ]; } && [ $((0$3 & 022)) = 0 ]
}
suil_refuse() {
  who=$(stat -c %U "$1")
  [ "$who" != root ] || who='root in which other users can write'
  echo "${1%/}/$2 is a link in a folder of $who, and suil does not follow it: remove the link, or use its target path" >&2
  exit 3
}
suil_open() {
  exec 9<"./$1"
  # The name may have been a link at that moment.
  at=$(readlink /proc/self/fd/9; echo .)
  [ "${at%??}" = "${PWD%/}/$1" ] || suil_refuse "$PWD" "$1"
}
# bash sets PWD before it changes the folder, and the name can be replaced in between. The second step sets it to
# where the shell really is.
# shellcheck disable=SC2164 # / always exists
suil_cd() { cd -P -- "$1" 2>/dev/null && cd -P /proc/self/cwd 2>/dev/null; }
suil_down() {
  up=$PWD
  suil_cd "./$1" ||
    suil_fail "the directory ${up%/}/$1 does not exist: declare a directory resource first"
  [ "$PWD" = "${up%/}/$1" ] || [ "$1" = .. ] || suil_refuse "$up" "$1"
}
suil_enter() {
  ! suil_cd "$1" || [ "$PWD" != "$1" ] || return 0
  cd /
  rest=$1/ links=0
  while [ -n "$rest" ]; do
    part=${rest%%/*} rest=${rest#*/}
    if [ -z "$part" ] || [ "$part" = . ]; then
      continue
    elif [ ! -L "./$part" ]; then
      suil_down "$part"
    else
      suil_own . || suil_refuse "$PWD" "$part"
      links=$((links + 1))
      [ $links -le 40 ] || suil_fail "$1 goes through too many links"
      to=$(readlink "./$part"; echo .)
      to=${to%??}
      [ "${to#/}" = "$to" ] || cd /
      rest=$to/$rest
    fi
  done
}
