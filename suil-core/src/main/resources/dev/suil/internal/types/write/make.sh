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
    mkdir -m "${2:-755}" -- "$made"
    mv -f -- "./new/${missing##*/}" ../
  )
}
suil_unmake() {
  made=$1
  while [ -n "$missing" ] && [ ${#made} -ge ${#missing} ]; do
    above=${made%/*}
    (suil_enter "${above:-/}"; rmdir -- "./${made##*/}") 2>/dev/null || break
    made=$above
  done
}
