# Undoes an apply of the application $name. The operations make the copy. Needs compose-crashing.sh.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
save() { rm -rf "$state/previous" "$state/undone"; }
restore() {
  [ -d "$state/previous" ] || return 0
  if [ -z "$booting" ]; then
    result=$(suil_back_to_previous)
    case $result in final* | unknown) false ;; esac
  else
    [ -e "$state/control" ] && mv "$state/previous" "$state/undone"
  fi
}
forget() {
  rm -rf "$state/previous"
  rmdir "$state" 2>/dev/null || :
}
