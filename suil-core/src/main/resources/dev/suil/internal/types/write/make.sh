# Creates missing folders. See FolderScripts.
# shellcheck shell=sh
suil_make() {
  # shellcheck disable=SC1007 # empty on purpose
  missing= above=$1
  while ! suil_is "${above:-/}"; do
    missing=$above above=${above%/*}
  done
  trap suil_leave EXIT
  [ -z "$missing" ] || (
    suil_enter "${above:-/}"
    suil_stage
    made=./new/${1#"$above"/}
    mkdir -p -- "${made%/*}"
    owners=$(suil_home_owners)
    [ -z "$owners" ] || [ "$missing" = "$1" ] || chown -hR "$owners" "./new/${missing##*/}"
    mkdir -m 755 -- "$made"
    [ -z "$owners" ] || [ -z "${2:-}" ] || chown -h "$owners" "$made"
    mv -f -- "./new/${missing##*/}" ../
  )
}
# Prints the owner and group of the folder above the private one, if it is in the home of its owner and we are root.
suil_home_owners() {
  owners=$(stat -c %u:%g ..)
  [ "${owners%:*}" != 0 ] && [ "$(id -u)" = 0 ] || return 0
  { cat /etc/passwd; getent passwd "${owners%:*}" 2>/dev/null || :; } | while IFS=: read -r _ _ uid _ _ home _; do
    [ "$uid" = "${owners%:*}" ] || continue
    home=$(readlink -f "$home") || continue
    [ "${home:-/}" != / ] || continue
    case $PWD in "$home"/*) echo "$owners" ;; esac
  done | sed -n 1p
}
suil_unmake() {
  made=$1
  while [ -n "$missing" ] && [ ${#made} -ge ${#missing} ]; do
    above=${made%/*}
    (suil_enter "${above:-/}"; rmdir -- "./${made##*/}") 2>/dev/null || break
    made=$above
  done
}
