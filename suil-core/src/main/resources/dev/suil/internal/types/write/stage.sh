# Prepares files in a private folder, and moves them into place. See FolderScripts.
# shellcheck shell=sh
missing=
suil_undo() { :; }
suil_leave() {
  status=$?
  set +e
  [ $status = 0 ] || suil_undo
  ! cd -P /proc/self/fd/8 2>/dev/null || suil_clear
  # shellcheck disable=SC2154 # set earlier: $path
  [ $status = 0 ] || [ -z "$missing" ] || suil_unmake "$path"
  exit $status
}
suil_stage() {
  # Left by an apply of this host that lost its power, unless a process works there. Other hosts can share the
  # folder. The mode is that of mktemp.
  host=$(cat /etc/machine-id /proc/sys/kernel/hostname 2>/dev/null | sha256sum)
  host=${host%"${host#????????}"}
  for left in ".suil.$host".??????; do
    # shellcheck disable=SC2010 # ls prints the link targets
    [ ! -d "$left" ] || { [ ! -d "$left/new" ] && ! stat -c %a "$left" | grep -q '700$'; } ||
      ls -l /proc/[0-9]*/cwd 2>/dev/null | grep -qF -e "> ${PWD%/}/$left" ||
      (suil_down "$left"; [ ! -O . ] || ! suil_own . || suil_clear) 2>/dev/null || :
  done
  trap suil_leave EXIT
  trap 'exit 1' HUP INT TERM
  exec 8</dev/null
  stage=$(mktemp -d "./.suil.$host.XXXXXX")
  stage=${stage#./}
  suil_down "$stage"
  suil_own . || suil_fail "$PWD was replaced"
  exec 8<.
  mkdir -m 700 new
}
suil_alone() (
  above=${1%/*}
  while [ ! -d "${above:-/}" ]; do above=${above%/*}; done
  suil_enter "${above:-/}"
  while [ "$PWD" != / ]; do
    suil_own . ||
      suil_fail "users other than root can write in $PWD of $(stat -c %U .), and could replace $1: $2"
    # shellcheck disable=SC2164 # runs under set -e
    cd -P ..
  done
)
suil_clear() {
  rmdir new "../${PWD##*/}" 2>/dev/null || { rm -rf ./*; rmdir "../${PWD##*/}"; }
}
suil_pin() {
  was=./was
  ln -- "../$1" "$was" 2>/dev/null || {
    # Not every file system has hard links, and a file can be a mount point.
    suil_own .. || suil_fail "$1 cannot be changed safely in this folder of $(stat -c %U ..): declare it with 'as'"
    was=../$1
  }
}
suil_place() {
  ! mv -f -- "./new/$1" ../ 2>/dev/null || return 0
  ! suil_is_folder "../$1" || suil_fail "$1 is a directory"
  if [ -f "../$1" ] && suil_own ..; then
    # A file that is itself a mount point cannot be replaced, only written to.
    cat "../$1" >before
    cat "./new/$1" >"../$1" || { cat before >"../$1" || :; exit 1; }
    suil_keep "./new/$1" "../$1"
  else
    mv -f -- "./new/$1" ../
  fi
}
suil_keep() {
  # If cp can, also access lists, which are part of the mode, other attributes and labels.
  cp --attributes-only --preserve=mode,ownership,xattr "$1" "$2" 2>/dev/null ||
    cp --attributes-only --preserve=mode,ownership "$1" "$2" 2>/dev/null || {
      chown "$(stat -c %u:%g "$1")" "$2"
      chmod "$(stat -c %a "$1")" "$2"
    }
  [ ! -e /sys/fs/selinux/enforce ] || cp --attributes-only --preserve=context "$1" "$2" 2>/dev/null || :
}
