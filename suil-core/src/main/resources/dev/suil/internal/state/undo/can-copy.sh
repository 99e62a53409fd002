# `suil_can_copy FOLDER` succeeds if the folder is small enough for the undo: 10,000 files and 64 MiB.
# shellcheck shell=sh
suil_can_copy() {
  [ "$(find "$1" -xdev | head -n 10001 | wc -l)" -le 10000 ] || return 1
  size=$(du -skx "$1")
  [ "${size%%[!0-9]*}" -le 65536 ]
}
