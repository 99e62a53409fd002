# A part of undo.sh: saves a folder, and takes back only what the operation did in it. See OwnFiles.
# shellcheck disable=SC2154,SC2164 # undo.sh sets the variables, and restores with set -e
# shellcheck shell=sh

# Saves a path with everything in it. $2 says how the host learns what the operation wrote:
#   unpacked, checked_out   the operation lists it
#   synced                  the same, with a copy of only those paths: see synced-folder.sh
#   emptied                 it writes nothing, and only removes
#   compared                the folder is compared with its copy
tree() {
  file "$1"
  echo "${2:-compared}" >"$item.tree"
  if suil_is_folder "$item.was"; then
    rm -rf "$item.was"
    (copy_tree "$1") || rm -rf "$item.was"
  fi
}
emptied() { tree "$1" emptied; }
checked_out() { unpacked "$1" checked_out; }
unpacked() {
  tree "$1" "${2:-unpacked}"
  : >"$undo/$operation.wrote"
  { [ -e "$item.new" ] || cat "$(files_list "$1")"; } >"$item.list"
}
copy_tree() {
  above=${1%/*} name=${1##*/}
  suil_enter "${above:-/}"
  ! has_mounts "${PWD%/}/$name" && suil_can_copy "./$name" && suil_copy "./$name" "$item.was"
}

# Notes what the operation did in the folder. $1 is its status.
folder_ended() {
  read_path
  # The removal of an archive's old files follows the unpacking, whose notes cover it.
  if [ -e "$item.marked" ] && [ ! -s "${item%.*}.wrote" ]; then return 0; fi
  note_stamp
  list_written sure >"$item.written" || rm -f "$item.written"
  suil_flush_files "$item.written"
  [ "$1" = 0 ] && [ -e "$item.list" ] || return 0
  if [ "$how" = synced ]; then
    synced_ended
    return 0
  elif [ "$how" != unpacked ]; then
    store_files_list "$path" "$item.list" "$item.written"
    return 0
  fi
  # The operation that only removes old files writes nothing.
  [ -s "${item%.*}.wrote" ] || return 0
  read_stamp
  (suil_enter "$path"; suil_mark_old "$item.list" "${item%.*}.wrote" "$item.marks") >"$item.marked" &&
    store_files_list "$path" "$item.marked"
  # In a folder that an older suil filled, every file would look like someone else's.
  if suil_is_folder "$item.was" && { [ -s "$item.list" ] || [ ! -e "$item.was/$suil_stamp" ]; }; then
    keep_replaced 'the archive'
  fi
}

# If an archive has written another stamp than the plain one, the item gets the list of that stamp. See ArchivePart.
note_stamp() {
  read -r how <"$item.tree"
  [ "$how" = unpacked ] && [ ! -e "$item.stamp" ] || return 0
  stamp=$(sed -n '/^gone /!s|^[^ ]*  \./\(\.suil-archive-[0-9a-f]\{12\}\)$|\1|p' "${item%.*}.wrote")
  [ -n "$stamp" ] || return 0
  suil_choose_list "$path" "$stamp"
  { [ -e "$item.new" ] || cat "$list"; } >"$item.list"
  echo "$stamp" >"$item.stamp"
  suil_flush_files "$item.list" "$item.stamp"
}
read_stamp() {
  stamp=.suil-archive
  [ ! -s "$item.stamp" ] || read -r stamp <"$item.stamp"
  suil_choose_list "$path" "$stamp"
  # shellcheck disable=SC2034 # store_files_list reads it
  list_end=${stamp#.suil-archive}
}

# Like folder_ended, for all homes that the operation has created. They are listed together.
homes_ended() {
  set --
  lists=
  for item in "$undo/$operation".*.user; do
    item=${item%.user}
    [ -e "$item.new" ] || continue
    IFS= read -r path <"$item.path"
    true >"$item.written"
    suil_is_folder "$path" || continue
    set -- "$@" "$path"
    lists=$lists$path$nl$item.written$nl
  done
  [ $# != 0 ] || return 0
  suil_entries_of "$@" | suil_digested | lists=$lists awk '
    BEGIN { for (i = split(ENVIRON["lists"], line, "\n") - 1; i > 0; i -= 2) { sub("/+$", "", line[i - 1]); list[line[i - 1]] = line[i] } }
    {
      name = home = substr($0, length($1) + 3)
      while (sub("/[^/]*$", "", home)) if (home in list) print $1 "  ." substr(name, length(home) + 1) >list[home]
    }' || rm -f "$undo/$operation".*.written
  suil_flush_files "$undo/$operation".*.written
}

# Sets aside the files of others that $1 has replaced, and prints where they are.
keep_replaced() {
  old_entries "$item.written" >"$item.old"
  suil_select others "$item.list" <"$item.old" | suil_select others "$item.written" |
    folder=$path list=$state/originals.list awk '
      BEGIN { while ((getline line <ENVIRON["list"]) > 0) declared[line] }
      { name = substr($0, length($1) + 3) }
      FILENAME == ARGV[1] { if ($1 != "gone") wrote[name]; next }
      $1 != "odd" && (name in wrote) && !((ENVIRON["folder"] substr(name, 2)) in declared)' "$item.written" - |
    (cd "$item.was" && suil_unlisted "$(files_list "$path")") >"$item.replaced"
  read -r _ first <"$item.replaced" || return 0
  aside=$state/aside/${undo##*.}.${item##*/}$path
  (umask 077; mkdir -p "${aside%/*}") && cp -a -- "$item.was" "$aside" && cd -P "$aside" || return 0
  suil_select others "$item.replaced" <"$item.old" | suil_take_back
  printf 'set aside: %s replaced what suil did not write, such as %s; the old versions are in %s\n' "$1" "$path${first#.}" "$aside"
}
# Whether an archive that shares the folder has its stamp there.
has_archive() {
  set -- "$path"/.suil-archive-????????????
  [ -f "$1" ]
}
put_files_list() (
  # Without unpacking, no list has changed. Another archive may have written this one since.
  read -r how <"$item.tree"
  [ "$how" != unpacked ] || [ -s "${item%.*}.wrote" ] || [ -e "$item.marked" ] || [ -s "$item.stamp" ] || exit 0
  read_stamp
  if [ -s "$item.list" ]; then store_files_list "$path" "$item.list"; else rm -f "$list"; fi
)

old_entries() { ! suil_is_folder "$item.was" || (cd "$item.was" && suil_entries | suil_digested "$@"); }
new_entries() { ! suil_is_folder "$path" || (suil_enter "$path"; suil_entries | suil_digested "$@"); }

# Lists what the operation wrote, and what it removed as "gone". If $1 is not "sure", the host did not see the end of
# the operation, so whatever differs now may be data.
list_written() {
  read -r how <"$item.tree"
  [ "$how:$1" != checked_out:unsure ] || how=compared
  case $how in
    unpacked | checked_out) cat "${item%.*}.wrote" ;;
    synced) sed '/^=/d' "${item%.*}.wrote"; return ;;
  esac
  # An archive can remove the files of earlier ones. Only those that are missing come back.
  [ "$how" != unpacked ] || suil_dropped "$item.list" "${item%.*}.wrote" 'gone  .'
  if [ "$how" = unpacked ] && [ ! -s "${item%.*}.wrote" ]; then
    for list in "$(files_list "$path")"-????????????; do [ ! -f "$list" ] || suil_dropped "$list" /dev/null 'gone  .'; done
  fi
  [ "$how" != unpacked ] && { [ -e "$item.new" ] || suil_is "$item.was"; } || return 0
  only=/dev/null
  [ "$how" != compared ] || only=
  old_entries "$only" >"$item.old"
  new_entries "$only" | awk -v how="$how" -v sure="$1" '
    { name = substr($0, length($1) + 3) }
    FILENAME == ARGV[1] { old[name] = $1 ""; next }
    how == "compared" && (old[name] != $1 || $1 == "git") { print (sure == "sure" || $1 == "git" ? $1 : "unknown") "  " name }
    { delete old[name] }
    END { for (name in old) print "gone  " name }' "$item.old" -
}

put_folder() {
  [ -e "$item.written" ] || list_written unsure >"$item.written"
  read -r how <"$item.tree"
  old_entries "$item.written" >"$item.old"
  new_entries "$item.written" >"$item.now"
  # Git clones only into an empty folder, so a new checkout that holds data stays whole.
  if [ "$how" = checked_out ] && [ ! -e "$item.was/.git" ] && [ -e "$path/.git" ] &&
    [ -n "$(suil_select others "$item.written" <"$item.now")" ]; then
    note_data
    exit 4
  fi
  folder_steps >"$item.steps"
  suil_enter "$path"
  sed -n 's/^clear //p' "$item.steps" | suil_take_back
  sed -n 's/^aside \.//p' "$item.steps" | while IFS= read -r entry; do
    ! suil_is "$path$entry" || (suil_enter "$path${entry%/*}"; set_aside "$path$entry" mv)
  done
  ! suil_is_folder "$item.was" || put_old_files
  sed -n 's/^remove //p' "$item.steps" | suil_take_back
}
put_old_files() {
  [ -e "$item.list" ] || (cd "$item.was"; owners_here) >"$item.owners"
  suil_stage
  cp -a -- "$item.was/." new/
  (
    cd -P new
    # No list has a name with a line break. It comes back only if its place is free.
    find . -name "*[$(printf '\n\r')]*" -prune -exec sh -c '
      for name do [ ! -e "../../$name" ] && [ ! -L "../../$name" ] || rm -rf "$name"; done' sh {} +
    sed -n 's/^skip //p' "$item.steps" | suil_take_back
  )
  cd -P ..
  suil_move_tree ''
}

# Decides on each name: "remove" what suil wrote, or "clear" it first if an old file needs its place, move data "aside"
# for the same reason, and "skip" the old files that need not come back.
# A power cut can leave suil's files empty, and an empty file holds no data.
folder_steps() {
  awk -v empty="$(sha256sum </dev/null | cut -c 1-64)" '
    function removal(up) {
      if (was[up] != "") return "clear "
      while (sub("/[^/]*$", "", up) && up != ".") if (was[up] != "" && was[up] != "folder") return "clear "
      return "remove "
    }
    { name = substr($0, length($1) + 3) }
    $1 == "odd" { next }
    FILENAME == ARGV[1] { wrote[name] = $1 ""; next }
    FILENAME == ARGV[2] { old[name] = was[name] = $1 ""; next }
    { now[name] = $1 "" }
    END {
      for (name in wrote) {
        w = wrote[name]; o = was[name]; n = now[name]
        if (w == "gone") back[name] = n == ""
        else if (w == "folder" && o == "folder") continue
        else if (n == w || n == empty && o != "") {
          if (o == "" || o == "folder" || n == "folder") { print removal(name) n "  " name; now[name] = "" }
          if (o != "" && n == "folder") print "aside " name
          back[name] = 1
        } else if (n == empty && w != "unknown") print removal(name) n "  " name
        else if (o != "" && o != w && o != n) {
          if (n != "") { print "aside " name; now[name] = "" }
          back[name] = 1
        }
      }
      for (name in old) {
        wanted = back[name]
        for (up = name; sub("/[^/]*$", "", up) && up != ".";) if (now[up] != "" && now[up] != "folder") wanted = 0
        if (!wanted) print "skip " old[name] "  " name
      }
    }' "$item.written" "$item.old" "$item.now"
}
