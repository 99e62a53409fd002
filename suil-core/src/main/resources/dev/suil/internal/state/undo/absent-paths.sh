# A part of undo.sh: notes the missing paths of a shortcut in one list. Files for each would take longer than the change.
# A line has the number of the item, its entry, the lengths of its first missing part and of its path, and the path.
# shellcheck disable=SC2154,SC2034 # undo.sh has the variables
# shellcheck shell=sh

# Fails if the path $1 needs an item of its own.
list_absent() {
  case $1 in *"$nl"*) return 1 ;; esac
  find_missing "$1"
  [ -n "$missing" ] || return 1
  item_count=$((item_count + 1)) unflushed=yes saved_path=''
  printf '%s\n' "$item_count $entry ${#missing} ${#1} $1." >>"$undo/$operation.absent"
  printf '%s\0' "$1" >>"$undo/$operation.paths"
}

# Reads the next line of such a list that no power cut or full disk has damaged.
next_absent() {
  while read -r number of missing_length path_length path; do
    path=${path%.}
    [ "${#path}" != "$path_length" ] || return 0
  done
  path=
  return 1
}

is_listed() { [ ! -e "$item.path" ]; }
read_absent() {
  next_absent <<EOF || return 0
$(sed -n "/^${item##*.} /p" "${item%.*}.absent")
EOF
  first_new=$path
  while [ "${#first_new}" -gt "$missing_length" ]; do first_new=${first_new%/*}; done
}

# The paths that exist now are suil's. $1 is the status of the shortcut.
absent_ended() {
  [ -e "$undo/$operation.absent" ] || return 0
  created=$(
    if [ "$1" = 0 ]; then
      sed -n 's/^[0-9 ]*\(.*\)\.$/\1/p'
    else
      while next_absent; do
        if suil_is "$path"; then printf '%s\n' "$path"; else true >"$undo/$operation.$number.untouched"; fi
      done
    fi <"$undo/$operation.absent"
  )
  [ -z "$created" ] || add_written "$created"
  while IFS= read -r path; do ! resolve "$path" || add_written "$resolved"; done <<EOF
$created
EOF
  true >"$undo/$operation.claimed"
}
