# A part of undo.sh: restores only the files that a service has rejected.
# shellcheck disable=SC2154,SC2317,SC2034 # undo.sh sets the variables, and standard input has the calls
# shellcheck shell=sh

# Reads these calls, and restores the entries of the journal that they select:
#   back ENTRY       restore it
#   rejected ENTRY   restore it, and keep its files as they are now
#   served UNIT      stop the unit if it did not run before, and print "stopped UNIT"
#   needed UNIT      print "down UNIT" if the unit ran before, and does not now
#   halted UNIT      stop the unit, and disable it too if the word "disabled" follows. Prints "stopped UNIT"
#   returned UNIT    once the files are back, give the unit its old state
#   reinstalled      install the packages again that this apply has removed
#   logged UNIT      print its log as "log LINE"
# Prints "left PATH: REASON" for each path that it cannot restore, "note TEXT", "kept FOLDER" and "restored ENTRY...".
go_back() {
  wanted=' ' rejected=' ' returned='' packages=''
  reinstalled() { packages=yes; }
  returned() { returned="$returned $1"; }
  back() { wanted="$wanted$1 "; }
  rejected() { back "$1"; rejected="$rejected$1 "; }
  eval "$(cat)"
  for at in $(in_order "$rejected"); do (item=$undo/$at; read_path; keep_rejected) 2>/dev/null; done
  restore_paths "$wanted"
  put_pruned >/dev/null 2>&1
  [ ! -e "$undo/left" ] || sed 's/^/left /' "$undo/left"
  [ ! -e "$undo/notes" ] || sed 's/^/note /' "$undo/notes"
  [ "$rejected" = ' ' ] || [ ! -d "$state/rejected" ] || printf 'kept %s\n' "$state/rejected"
  restore_memory "$wanted"
  rm -f "$undo/left" "$undo/notes" "$undo/keep" "$undo/unrestored"
  return 0
}

# Restores what the selected entries have changed besides paths: what pruning took, and the things of custom types.
put_pruned() {
  if [ -n "$packages" ] && [ -s "$undo/packages" ]; then
    # shellcheck disable=SC2046 # a list of names
    set -- $(lost_packages)
    [ $# = 0 ] || install_again "$@" </dev/null
    for name in $(lost_packages); do left "package $name, which was removed"; done
  fi
  put_scripted early "$wanted"
  ! has_systemd || reload_units
  for unit in $returned; do
    ! has_systemd || unit=$(suil_property Id "$unit")
    awk -v unit="$unit" '$1 == unit' "$undo/services"
  done >"$undo/returned"
  put_services "$undo/returned"
  put_scripted late "$wanted"
}

halted() {
  if has_systemd; then
    [ "${2:-}" != disabled ] || systemctl disable -- "$1"
    systemctl -q is-active -- "$1" && running=yes || running=
    systemctl stop -- "$1"
  else
    rc-service -q "$1" status && running=yes || running=
    rc-service "$1" stop
  fi </dev/null >/dev/null 2>&1
  [ -z "$running" ] || printf 'stopped %s\n' "${1%.service}"
}

keep_rejected() {
  [ ! -e "$state/rejected$path" ] || return 0
  suil_enter "${above:-/}"
  [ -f "./$name" ] && suil_copy "./$name" "$undo/rejected" || return 0
  umask 077
  # The file may have been replaced by a link meanwhile, so the copy is checked.
  [ ! -f "$undo/rejected" ] || [ -L "$undo/rejected" ] ||
    { mkdir -p "$state/rejected$above" && mv "$undo/rejected" "$state/rejected$path"; }
  rm -rf "$undo/rejected"
}

served() {
  unit=$1
  ! has_systemd || unit=$(suil_property Id "$1")
  while read -r name active enabled; do
    if [ "$name" != "$unit" ] || [ "$active" = active ]; then continue; fi
    if has_systemd; then
      case $enabled in '' | disabled) systemctl disable -- "$unit" ;; esac
      systemctl stop -- "$unit"
    else
      rc-service "$unit" stop
    fi </dev/null >/dev/null 2>&1
    printf 'stopped %s\n' "$1"
  done <"$undo/services"
} 2>/dev/null

needed() {
  unit=$1
  ! has_systemd || unit=$(suil_property Id "$1")
  awk -v unit="$unit" '$1 == unit && $2 == "active" { ran = 1 } END { exit !ran }' "$undo/services" || return 0
  if has_systemd; then systemctl -q is-active -- "$unit"; else rc-service -q "$unit" status; fi </dev/null >/dev/null ||
    printf 'down %s\n' "$1"
} 2>/dev/null
