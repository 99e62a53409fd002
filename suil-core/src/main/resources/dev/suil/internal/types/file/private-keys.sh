# `suil_private_keys PATH...` prints for each path whether it is a file with one of the lines of $key_marks in it.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $key_marks
suil_files_with_key() {
  paths=$#
  for path do
    [ ! -f "$path" ] || [ -L "$path" ] || set -- "$@" "$path"
  done
  shift "$paths"
  [ $# = 0 ] || LC_ALL=C grep -lF -e "$key_marks" -- "$@" 2>/dev/null || [ $? = 1 ] || printf '%s\n' "$@"
}
suil_private_keys() {
  suspects=$(suil_files_with_key "$@"; echo .)
  for path do
    # A name can be a part of another, and one unreadable file makes all suspect. So each suspect is asked again.
    case $suspects in
      *"$path"*) if [ -n "$(suil_files_with_key "$path")" ]; then echo yes; else echo no; fi ;;
      *) echo no ;;
    esac
  done
}
