# `suil_at FOLDER` enters a folder below the first argument, and follows no link.
# shellcheck shell=sh
top=$1
shift
suil_at() {
  { cd -P "$top${1#.}" && cd -P /proc/self/cwd; } 2>/dev/null || return 1
  [ "$PWD" = "$top${1#.}" ] || { echo "$top${1#.} was replaced by a link" >&2; exit 1; }
}
