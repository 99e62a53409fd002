# `suil_tree PATH DEPTH TEST...` prints the entries of a folder that pass the tests of find.
# `suil_privileged PATH TEST...` then prints those that would lose special rights with a new owner.
# `suil_glance PATH TEST...` runs all tests of a folder in one search. If it finds nothing, they are not run again.
# shellcheck shell=sh
in_order=//
suil_glance() {
  [ -n "$(folder=$1; shift; suil_entries "$folder" '' "$@" 2>/dev/null | head -c 1)" ] || in_order=$in_order${1#/}//
}
suil_tree() {
  found=
  case $(($# > 2)):$in_order in 1:*"//${1#/}//"*) ;; *) found=$(suil_entries "$@" 2>/dev/null) ;; esac
  # shellcheck disable=SC2086 # joins the lines
  printf %s 'in ' $found
  echo
}
suil_privileged() { [ -z "$found" ] || printf 'privileged %s\n' "$(suil_programs "$@" 2>/dev/null)"; }
suil_programs() {
  suil_enter "$1"
  shift
  find . -prune "$@" >/dev/null || set --
  {
    find . -xdev -type f "$@" '(' -perm -4000 -o -perm -2010 ')' -print0
    find . -xdev -type f "$@" '(' -perm -100 -o -perm -010 -o -perm -001 ')' -exec getcap {} + |
      sed -n 's/^\(\.\/.*\) [^ ]*[=+][eip]*$/\1/p' | tr '\n' '\0'
  } | base64 | tr -d '\n'
}
suil_entries() {
  path=$1 depth=$2
  shift 2
  [ -d "$path" ] && [ ! -L "$path" ] || return 0
  suil_enter "$path"
  # An owner that the node does not know yet owns no file: all differ then.
  [ $# = 0 ] || find . -prune "$@" >/dev/null || set --
  # shellcheck disable=SC2086 # split into words on purpose
  find . -xdev -mindepth 1 $depth "$@" -print0 | base64
}
