# A part of undo.sh: restores one saved path, and keeps what others have written there since.
# shellcheck disable=SC2154,SC2164 # undo.sh sets the variables, and runs these functions with set -e
# shellcheck shell=sh

read_path() {
  if is_listed; then
    read_absent
  else
    path=$(cat "$item.path" && echo .)
    path=${path%.}
    take_copy
  fi
  above=${path%/*} name=${path##*/}
}
note() { printf '%s\n' "$*" >>"$undo/notes" || :; }

# Whether a failed operation has left the path of the item alone. What is there later is then not suil's.
is_untouched() {
  read_path
  if [ -e "$item.new" ]; then
    ! suil_is "$(cat "$item.new")"
  else
    [ ! -e "$item.whole" ] && [ -f "$path" ] && [ ! -L "$path" ] && cmp -s "$item.was" "$path" &&
      [ "$(stat -c '%f %u %g' "$item.was")" = "$(stat -c '%f %u %g' "$path")" ]
  fi
}

# Restores the item $1. Exits with 4 if it stays because it holds data.
put() {
  item=$undo/$1
  read_path
  [ -n "$path" ] || return 0 # the host lost its power before the operation started
  [ ! -e "$item.user" ] || keep_owner
  if is_listed; then
    put_nothing "$first_new"
  elif [ -e "$item.new" ]; then
    put_nothing "$(cat "$item.new")"
  elif suil_is "$item.was"; then
    [ -s "$item.was" ] || [ -e "$item.empty" ] || [ -L "$item.was" ] || [ -d "$item.was" ] ||
      suil_fail 'its copy was lost when the host lost its power'
    put_copy
  else
    suil_fail 'it was larger than 64 MiB, had more than 10,000 files, or there was no room for a copy'
  fi
  release_path || :
  [ ! -e "$item.list" ] || put_files_list || :
}

# $1 is the shortest part of the path that did not exist.
put_nothing() {
  missing=$1
  if suil_is "$path"; then
    # A file system that was mounted after that has its own files.
    (
      suil_enter "${missing%/*}/"
      ! has_mounts "${PWD%/}${path#"${missing%/*}"}" "${PWD%/}/${missing##*/}"
    ) || suil_fail 'something is mounted there'
    suil_enter "${above:-/}"
    if suil_is_folder "./$name"; then
      [ ! -e "$item.tree" ] || (put_folder)
      if [ -z "$(ls -A "./$name")" ]; then
        rmdir -- "./$name"
      else
        has_archive || note_data
        [ -e "$item.list" ] || exit 4
      fi
    else
      keep_changed
      rm -f -- "./$name"
    fi
  fi
  [ "$missing" = "$path" ] || suil_unmake "$above"
}
note_data() {
  printf '%s\n' "$path" >>"$undo/data" || :
  note "$path stays, because it has files that suil did not write"
}

# The item is the home of a new user. If that user owns data that stays, the next new account would get its ID and the data.
keep_owner() {
  read -r user <"$item.user"
  uid=$(id -u -- "$user" 2>/dev/null) || return 0
  owned=$(
    # What is mounted on the home may belong to others entirely.
    if [ -e "$item.written" ] && [ -n "$(find "$path" -user "$uid" 2>/dev/null | head -n 1)" ]; then
      # A power cut can leave the files of a new home empty, and an empty file holds no data.
      new_entries "$item.written" | suil_select others "$item.written" | sed "/^folder /d; /^$(sha256sum </dev/null | cut -c 1-64) /d"
    fi
    [ ! -e "$undo/data" ] || while IFS= read -r folder; do find "$folder" -xdev -user "$uid" | head -n 1; done <"$undo/data"
  )
  [ -n "$owned" ] || return 0
  printf '%s\n' "$user" "$(id -gn -- "$user")" >>"$undo/data-owners"
  note "the user $user stays, because it owns files that suil did not write"
  exit 4
}

put_copy() {
  suil_enter "${above:-/}"
  if suil_is_folder "./$name" && { [ -e "$item.tree" ] || ! suil_is_folder "$item.was"; }; then
    ! has_mounts "${PWD%/}/$name" || suil_fail 'something is mounted in it'
  fi
  if suil_is_folder "$item.was" && suil_is_folder "./$name"; then
    [ ! -e "$item.tree" ] || (put_folder)
    suil_enter "$path"
    suil_keep "$item.was" .
    [ ! -e "$item.owners" ] || put_owners
  elif [ -e "$item.attributes" ] && [ -f "$item.was" ] && [ ! -L "$item.was" ]; then
    suil_is "./$name" || return 0
    suil_stage
    suil_pin "$name"
    [ -L "$was" ] || suil_keep "$item.was" "$was"
  else
    if suil_is_folder "./$name"; then rmdir -- "./$name" 2>/dev/null || set_aside "$path" mv; else keep_changed; fi
    suil_stage
    suil_copy "$item.was" "./new/$name"
    ! suil_is_folder "$item.was" || rm -f -- "../$name"
    # The mv of uutils 0.0.30 moves a link that leads nowhere only with -T.
    { [ -L "./new/$name" ] && mv -fT -- "./new/$name" "../$name" 2>/dev/null; } || suil_place "$name"
  fi
}

# Sets the file $name aside if it is not as its operation left it.
keep_changed() {
  { [ -s "./$name" ] || [ -L "./$name" ]; } && [ ! -e "$item.whole" ] && [ ! -e "$item.back" ] || return 0
  [ -L "./$name" ] || [ ! -f "./$name" ] || ! cmp -s "./$name" "$item.was" || return 0
  stats=${item%.*}.stats
  # shellcheck disable=SC3013 # every shell has -nt
  if [ ! -s "$stats" ]; then
    # The operation left no file, or the host does not know its end. A full disk must not stop the undo then.
    [ -e "${item%.*}.secret" ] || (set_aside "$path" link_or_copy) 2>/dev/null || :
  elif ! grep -qxF -e "$(stat -c '%s %Y' "./$name") $path" "$stats" || { [ ! -L "./$name" ] && [ "./$name" -nt "$stats" ]; }; then
    set_aside "$path" link_or_copy
  fi
}
link_or_copy() { ln "$1" "$2" 2>/dev/null || suil_copy "$1" "$2"; }

# Keeps the path $1, which is in the current folder, with the command $2. suil never deletes what it has set aside.
set_aside() {
  aside=$state/aside/${undo##*.}$1
  ! suil_is "$aside" || aside=$aside.${item##*/}
  if ! (umask 077; mkdir -p "${aside%/*}") || ! "$2" "./${1##*/}" "$aside"; then
    suil_fail "$1 has changed since suil wrote it, and there is no room to keep it"
  fi
  note "$1 was not as suil left it; that version is in $aside"
}
