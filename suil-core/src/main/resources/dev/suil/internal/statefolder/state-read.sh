# Functions that print the state of a host. They change nothing.
#   read_memory SIZE   state.json. A file of more bytes is not from suil: it is cut, and so counts as damaged
#   read_list_digest   the digest of the state.json that ledger.list belongs to
#   read_journal SIZE  the journal of an apply that did not record its end. A newer state.json has replaced it
#   read_pending       the pending handlers. A reboot is pending until the host restarts, which empties /run
#   unit_files         a line for each of systemd's unit files, which differs after any change of the file
#   read_last_apply    whether the host waits for a confirmation, or undid an apply. The next apply clears both
#   read_waiting       a line if a process waits to undo an apply
#   read_log TIME      the log of applies from that time on. Each entry starts with its time
#   read_lines NAME    the file "triggers" or "steps", and the line "end"
#   files_list PATH    the name of the list of the files that suil put into that folder
# shellcheck disable=SC2154,SC3013 # state-paths.sh sets the variables; every shell has -nt
# shellcheck shell=sh
read_memory() { [ ! -f "$state/state.json" ] || head -c "$1" "$state/state.json"; }
read_list_digest() { [ ! -f "$state/ledger.list" ] || tail -c 65 "$state/ledger.list"; }
read_journal() {
  if [ -d "$state" ] && [ ! -x "$state" ]; then echo unreadable
  elif [ ! -f "$state/journal" ]; then :
  elif [ "$state/state.json" -nt "$state/journal" ]; then echo replaced
  else tail -c "$1" "$state/journal"
  fi
}
unit_files() {
  # shellcheck disable=SC2086 # a list of paths
  find -L $unit_paths ! -type d ! -name suil-undo.service -exec stat -L -c '%n %i %z' {} + 2>/dev/null | sort
}
has_unread_units() { [ -e "$locks/unit-files" ] && [ "$(unit_files)" != "$(cat "$locks/unit-files")" ]; }
read_pending() {
  ! has_unread_units || echo systemd/daemon-reload
  if [ ! -e "$state/owed" ]; then :
  elif [ -e "$locks/reboot" ]; then cat "$state/owed"
  else grep -v -e '/reboot$' "$state/owed" || :
  fi
}
read_last_apply() {
  if [ -f "$state/undone" ]; then
    printf 'undone '
    head -c 16384 "$state/undone"
  else
    for one in "$state"/undo.*; do [ ! -e "$one" ] || echo waiting; done
  fi
}
read_waiting() {
  for one in "$state"/undo.*/watcher; do
    [ ! -s "$one" ] || ! grep -qsF "${one%/*}" "/proc/$(cat "$one")/cmdline" || echo waiting
  done
}
read_log() { [ ! -f "$state/log" ] || awk -v since="{\"time\":\"$1" '$0 >= since' "$state/log"; }
read_lines() { { [ ! -e "$state/$1" ] || cat "$state/$1"; } && echo end; }
files_list() { printf '%s/folders/%.32s\n' "$state" "$(printf %s "$1" | sha256sum)"; }
