# A part of undo.sh: restores entries of the journal. The undo restores "all", and going back a list such as " 3 4 ".
# shellcheck disable=SC2154,SC2030,SC2031 # undo.sh sets the variables, and each loop reads its own
# shellcheck shell=sh

# ---- Calls before an operation

# The calls that follow save what the entry $1 changes.
entry() {
  entry=$1
  echo "$1 $operation" >>"$undo/entries"
}
# Restoring does not take all of the entry back.
stays() { echo "$entry" >>"$undo/stays"; }
# The operation writes a secret, which is not set aside on a mere suspicion.
secret() { : >"$undo/$operation.secret"; }
# The operation is a command that may be repeated, and has a trigger with the key $1. Once it starts, what it did for
# its last trigger may be gone.
trigger() {
  forget_trigger "$1"
  echo "$1" >"$undo/$operation.trigger"
  # shellcheck disable=SC2034 # undo.sh reads it
  unflushed=yes
}

# ---- Restoring

is_selected() { case $1 in all | *" $2 "*) ;; *) return 1 ;; esac; }

# Prints the saved paths of the entries $1 in the order in which they are restored. The last operation comes first.
# Within an operation, new paths are removed first, a folder after its content. Then old paths are restored, a folder
# before its content. With $2, an old path of a shortcut also has a try before the new ones, marked with "early.": what
# is there now may refer to them. That try can fail for want of the room which they take.
in_order() {
  {
    saved path | while IFS=. read -r op position; do
      read -r of <"$undo/$op.$position.entry" || of=
      if [ -e "$undo/$op.$position.new" ]; then
        echo "$op 0 -$position $op.$position $of"
      else
        [ -z "${2:-}" ] || [ ! -e "$undo/$op.absent" ] || echo "$op -1 $position early.$op.$position $of"
        echo "$op 1 $position $op.$position $of"
      fi
    done
    for op in $(saved absent); do
      while next_absent; do echo "$op 0 -$number $op.$number $of"; done <"$undo/$op.absent"
    done
  } | while read -r op old position at of; do
    ! is_selected "$1" "$of" || [ -e "$undo/${at#early.}.untouched" ] || echo "$op $old $position $at"
  done | sort -k 1,1nr -k 2,2n -k 3,3n | cut -d ' ' -f 4
} 2>/dev/null

# Restores the paths of the entries $1, and their originals. With $2, also those that were restored before.
restore_paths() {
  for at in $(in_order "$1" early); do
    [ -n "${2:-}" ] || [ ! -e "$undo/${at#early.}.back" ] || continue
    if [ "$at" != "${at#early.}" ]; then
      ! /bin/sh "$0" put "${at#early.}" >/dev/null 2>&1 </dev/null || true >"$undo/${at#early.}.back"
      continue
    fi
    why=$(/bin/sh "$0" put "$at" 2>&1 </dev/null)
    status=$? item=$undo/$at
    [ "$status" != 0 ] || { true >"$item.back"; continue; }
    read_path
    if [ "$status" != 4 ]; then
      left "$path: ${why##*"$nl"}"
      ! suil_is "$item.was" || true >"$undo/keep"
    fi
    if is_listed; then echo "$of"; else cat "$item.entry"; fi >>"$undo/unrestored"
  done
}

# Notes in the journal which of the entries $1 are restored, and prints that line. Commands that ran after the first of
# them have worked on files that are gone, so they must run again.
restore_memory() {
  restored='' first=''
  staying=" $(cat "$undo/stays" "$undo/unrestored" | tr '\n' ' ')"
  [ "$1" != all ] || first=0
  [ ! -e "$undo/entries" ] || while read -r of op; do
    if is_selected "$1" "$of" && ! is_selected "$staying" "$of"; then restored="$restored $of" first=${first:-$op}; fi
  done <"$undo/entries"
  for op in $(saved trigger); do
    [ -z "$first" ] || [ "$op" -lt "$first" ] || forget_trigger "$(cat "$undo/$op.trigger")"
  done
  [ -n "$restored" ] || return 0
  add_to_journal "restored$restored"
  echo "restored$restored"
} 2>/dev/null
