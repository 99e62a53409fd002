# A part of undo.sh: keeps each file as it was before suil first changed it.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh

# Runs a call that saves a file, and keeps that copy if the file is someone else's. The list holds every path that suil
# has written, so that it never takes its own file for an original.
original() {
  item=
  "$@"
  [ -n "$item" ] || return 0
  if [ -f "$item.was" ] && [ ! -L "$item.was" ]; then
    ! grep -sqxF -e "$saved_path" "$state/originals.list" || return 0
    (umask 077; mkdir -p "$state/originals${saved_path%/*}") || return 0
    [ -e "$state/originals$saved_path" ] || ln "$item.was" "$state/originals$saved_path" || return 0
  elif [ ! -e "$item.new" ]; then
    return 0
  fi
  case $saved_path in *"$nl"*) return 0 ;; esac
  umask 077
  printf '%s\n' "$saved_path" >>"$state/originals.list"
  umask 022
}
