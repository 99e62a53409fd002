# A part of undo.sh: restores only the files that a service has rejected.
# shellcheck disable=SC2154,SC2317,SC2034 # undo.sh sets the variables, and standard input has the calls
# shellcheck shell=sh

# Reads the calls that saved the files, which now select them, and these:
#   rejected CALL   also keep the file as it is now
#   served UNIT     stop the unit if it did not run before, and print "stopped UNIT"
#   logged UNIT     print its log as "log LINE"
# Prints "left PATH: REASON" for each file that it cannot restore, and "kept FOLDER".
go_back() {
  wanted=$nl rejected=$nl keeping=
  file() {
    wanted=$wanted$1$nl
    [ -z "$keeping" ] || rejected=$rejected$1$nl
  }
  tree() { file "$1"; }
  unpacked() { file "$1"; }
  checked_out() { file "$1"; }
  owners() { file "$1"; }
  rejected() { keeping=yes; "$@"; keeping=; }
  eval "$(cat)"
  for at in $(in_order); do
    path=$(cat "$undo/$at.path" && echo .)
    path=${path%.}
    case $wanted in *"$nl$path$nl"*) ;; *) continue ;; esac
    case $rejected in *"$nl$path$nl"*) (keep_rejected) 2>/dev/null ;; esac
    e=$(/bin/sh "$0" put "$at" 2>&1 </dev/null) || printf 'left %s: %s\n' "$path" "${e##*"$nl"}"
  done
  [ ! -d "$state/rejected" ] || printf 'kept %s\n' "$state/rejected"
  ! has_systemd || systemctl daemon-reload >/dev/null 2>&1
  return 0
}

keep_rejected() {
  above=${path%/*} name=${path##*/}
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

logged() {
  has_systemd || return 0
  journalctl -q --sync
  # Beside --since, -n can select the first lines.
  journalctl -q --no-pager -o cat --since "@$(stat -c %Y "$0")" -u "$1" | tail -n 15 | sed 's/^/log /'
  # A unit that failed too often refuses to start.
  systemctl reset-failed -- "$1"
} 2>/dev/null
