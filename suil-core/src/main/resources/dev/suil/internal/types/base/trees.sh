# `suil_tree PATH DEPTH TEST...` prints the entries of a folder that pass the tests of find.
# shellcheck shell=sh
suil_tree() { printf 'in %s\n' "$(suil_entries "$@" 2>/dev/null)"; }
suil_entries() {
  path=$1 depth=$2
  shift 2
  [ -d "$path" ] && [ ! -L "$path" ] || return 0
  suil_enter "$path"
  # An owner that the node does not know yet owns no file: all differ then.
  find . -prune "$@" >/dev/null || set --
  # shellcheck disable=SC2086 # split into words on purpose
  find . -xdev -mindepth 1 $depth "$@" -print0 | base64 | tr -d '\n'
}
