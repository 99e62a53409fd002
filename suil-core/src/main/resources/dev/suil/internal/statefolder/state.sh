# Functions that write the state of a host. Each prints the reason if it fails. Needs state-read.sh and disk.sh.
# shellcheck disable=SC2154 # state-paths.sh sets the variables
# shellcheck shell=sh
state_folder() {
  umask 077
  [ -d "$state" ] || mkdir -p "$state"
}

# Replaces the file $1 with the standard input. The file is always complete: the old one or the new one.
store() (
  state_folder && cat >"$state/$1.new" && suil_flush_files "$state/$1.new" && mv -f "$state/$1.new" "$state/$1"
)

# Replaces state.json with $1, which has everything that the journal said, and ledger.list with $2. A full disk leaves
# both as they were.
store_memory() (
  state_folder && printf '%s\n' "$2" | cat >"$state/ledger.list.new" && suil_flush_files "$state/ledger.list.new" &&
    printf '%s\n' "$1" | store state.json && mv -f "$state/ledger.list.new" "$state/ledger.list" &&
    { [ ! -e "$state/journal" ] || rm -f "$state/journal"; }
)
# Keeps state.json under the name $1, unless that is done. A link needs no room, and no readable content.
keep_damaged_memory() { [ -e "$state/$1" ] || ln "$state/state.json" "$state/$1" || cp -p "$state/state.json" "$state/$1"; }
store_steps() { printf %s "$1" | store steps && suil_flush_files "$state"; }

# Appends lines to the journal. The empty line ends one that a full disk has cut off.
add_to_journal() {
  state_folder && printf '\n%s\n' "$1" >>"$state/journal"
  umask 022
} 2>/dev/null

# Adds the entry $1 to the log of applies. An entry with the same time as the last one is from the same apply and
# replaces it. Above 1 MiB, the oldest entries are deleted.
add_to_log() (
  state_folder && : >>"$state/log" || exit 1
  if [ $(($(wc -c <"$state/log") + ${#1} + 2)) -gt 1048576 ]; then
    tail -c 786432 "$state/log" | sed 1d | cat >"$state/log.new" && mv -f "$state/log.new" "$state/log" || exit 1
  fi
  case $(tail -n 1 "$state/log") in
    "${1%%,*},"*) sed '$d' "$state/log" | cat >"$state/log.new" && mv -f "$state/log.new" "$state/log" || exit 1 ;;
  esac
  # If the last entry was cut off, the new one still gets its own line.
  [ -z "$(tail -c 1 "$state/log")" ] || echo >>"$state/log"
  # The printf of the shell and BusyBox's sed do not report a full disk, but cat does.
  printf '%s\n' "$1" | cat >>"$state/log"
)

# ---- Pending handlers

# Marks the handlers in $1, one per line, as pending.
add_pending() (
  state_folder || exit 1
  printf '%s\n' "$1" | while IFS= read -r line; do
    grep -qxF -e "$line" "$state/owed" 2>/dev/null || printf '%s\n' "$line" >>"$state/owed" || exit 1
  done || exit 1
  # This file is beside the lock in /run, which is empty after a reboot. If it is gone, a reboot is no longer pending.
  case $1 in */reboot*) : >"$locks/reboot" ;; esac
)
set_pending() (
  umask 077
  if [ -z "$1" ]; then
    rm -f "$state/owed"
  else
    printf '%s\n' "$1" >"$state/owed.new" && mv -f "$state/owed.new" "$state/owed"
  fi
)
# Removes the lines that grep finds. If this fails, they stay pending, which does no harm.
remove_pending() { [ ! -e "$state/owed" ] || set_pending "$(grep -v "$@" "$state/owed")"; }

# ---- systemd's unit files. Their list is beside the lock in /run, because systemd reads them all after a reboot.
# Lists them before a step that may change one, unless an earlier change still waits for the reload.
list_unit_files() { [ -e "$locks/unit-files" ] || [ ! -d /run/systemd/system ] || unit_files >"$locks/unit-files"; }
reload_units() {
  # A timer whose file was rejected stays active, but does not take up a corrected schedule.
  set -- "$(systemctl list-units --all --plain --no-legend --type=timer --state=bad-setting,error | awk '$3 == "active" { print $1 }')"
  systemctl daemon-reload && rm -f "$locks/unit-files" || return
  for suil_timer in $1; do
    [ "$(systemctl show -p LoadState -- "$suil_timer")" != LoadState=loaded ] || systemctl restart -- "$suil_timer" </dev/null || return
  done
}
reload_changed_units() { if has_unread_units; then reload_units; else [ ! -e "$locks/unit-files" ] || rm "$locks/unit-files"; fi; }

# ---- Triggers

# Records the value with which a command succeeded: $1 is its key, a salt and the digest.
store_trigger() { { grep -sv "^${1%% *} " "$state/triggers"; printf '%s\n' "$1"; } | store triggers; }
forget_trigger() { ! grep -qs "^$1 " "$state/triggers" || grep -v "^$1 " "$state/triggers" | store triggers; }

# ---- Originals. The list has every path that suil has written, so that it never takes its own file for an original.

add_written() {
  umask 077
  printf '%s\n' "$1" >>"$state/originals.list"
  umask 022
}
is_written() { grep -sqxF -e "$1" "$state/originals.list"; }
# Keeps the file $2 as the original of the path $1, unless there is one.
keep_original() (
  umask 077
  mkdir -p "$state/originals${1%/*}" && { [ -e "$state/originals$1" ] || ln "$2" "$state/originals$1"; }
)
# Takes back one call of add_written, and of keep_original with the same arguments.
forget_original() {
  # shellcheck disable=SC3013 # every shell has -ef
  [ ! "$2" -ef "$state/originals$1" ] || rm -f "$state/originals$1"
  written=$1 awk '$0 != ENVIRON["written"] || found++' "$state/originals.list" | store originals.list
}
# Takes these paths off the list. An original goes only if it is back in its place.
release_originals() (
  [ -f "$state/originals.list" ] || exit 0
  for path do
    [ ! -e "$state/originals$path" ] || ! cmp -s "$state/originals$path" "$path" || rm -f "$state/originals$path"
    [ -e "$state/originals$path" ] || printf '%s\n' "$path"
  done | awk 'FILENAME != ARGV[2] { gone[$0]; next } !($0 in gone)' - "$state/originals.list" | store originals.list
)

# ---- The files that suil put into folders

# Replaces the list of the folder $1 with the lines of the files that follow. A later line for a name wins.
# $list_end is the end of its name, in a folder that has several.
store_files_list() (
  state_folder && mkdir -p "$state/folders" || exit 1
  list=$(files_list "$1")${list_end:-} folder=$1
  shift
  {
    printf 'of  %s\n' "$folder"
    awk '/^[^ ]+  \.\// { line[substr($0, length($1) + 3)] = $0 }
      END { for (name in line) if (line[name] !~ /^gone /) print line[name] }' "$@"
  } | store "${list#"$state"/}"
)
# Deletes the lists of folders that are gone.
sweep_files_lists() {
  for list in "$state"/folders/*; do
    [ ! -f "$list" ] || { IFS= read -r line <"$list" && [ -d "${line#of  }" ]; } || rm -f "$list"
  done
}
