# A part of undo.sh: saves of a synced folder only what its operation replaces, changes or removes. SyncScript writes the
# calls. restore-folder.sh puts it back.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh

synced() {
  file "$1"
  synced_path=$1
  echo synced >"$item.tree"
  : >"$undo/$operation.wrote"
  { [ -e "$item.new" ] || cat "$(files_list "$1")"; } >"$item.list"
}

# Enters the folder $1 of the synced one. Fails if it is gone.
synced_enter() {
  suil_enter "$synced_path"
  set -- "$PWD${1#.}"
  suil_cd "$1" && [ "$PWD" = "$1" ]
}

# Creates these folders of the copy with one command.
synced_room() { [ ! -d "$item.was" ] || (cd "$item.was" && exec mkdir -p -- "$@") || rm -rf "$item.was"; }

# Saves the files of the folder $2 that exist. $1 is "ln" if a second name will do, because the file itself stays as it is.
synced_files() {
  [ ! -d "$item.was" ] || (
    how=$1 copies=$item.was/$2
    synced_enter "$2" || exit 0
    shift 2
    names=$#
    for name do
      ! suil_is "$name" || suil_is_folder "$name" || set -- "$@" "$name"
    done
    shift "$names"
    [ $# != 0 ] || exit 0
    [ -d "$copies" ] || mkdir -p "$copies" || exit 1
    [ "$how" != ln ] || ! ln -- "$@" "$copies/" || exit 0
    ulimit -f 131072
    (cd "$copies" && rm -f -- "$@") && cp -a -- "$@" "$copies/"
  ) || rm -rf "$item.was"
}

# Saves the owner and mode of the folder $1.
synced_folder() {
  [ ! -d "$item.was" ] || (
    synced_enter "$1" || exit 0
    mkdir -p "$item.was/$1" && suil_keep . "$item.was/$1" && rights=$(stat -c '%u:%g %a' .) &&
      printf '%s %s\n' "$rights" "$1" >>"$item.owners"
  ) || rm -rf "$item.was"
}

# The operation replaces files that suil did not write.
synced_over_others() { : >"$item.others"; }

# Stores the folder's list after the operation has succeeded. A line that starts with "=" is only for the list.
synced_ended() {
  [ -s "${item%.*}.wrote" ] || return 0
  sed 's/^=//' "${item%.*}.wrote" | store_files_list "$path" "$item.list" -
  [ ! -e "$item.others" ] || ! suil_is_folder "$item.was" || keep_replaced sync
}
