# Moves a new tree over an existing one, and can undo that. See TreeMerge.
# shellcheck shell=sh
own=/proc/self/fd/8
suil_save_tree() (
  # shellcheck disable=SC2030 # suil_link_old runs in this subshell
  new=$own/new$1 old=$own/old$1 fresh=$own/fresh$1
  for name in "$new"/* "$new"/.[!.]* "$new"/..?*; do
    name=${name##*/}
    if ! suil_is "$new/$name"; then
      continue
    elif ! suil_is "./$name"; then
      : >"$fresh/$name"
    elif suil_is_folder "$new/$name" && suil_is_folder "./$name"; then
      mkdir "$old/$name" "$fresh/$name"
      (suil_down "$name"; suil_save_tree "$1/$name")
    elif suil_is_folder "./$name"; then
      suil_fail "$PWD/$name is a directory, and a file should take its place"
    fi
  done
  set --
  for name in "$new"/* "$new"/.[!.]* "$new"/..?*; do
    name=${name##*/}
    if suil_is "$new/$name" && suil_is "./$name" && ! suil_is_folder "./$name"; then
      set -- "$@" "./$name"
    fi
    [ $# -lt 500 ] || { suil_link_old "$@"; set --; }
  done
  suil_link_old "$@"
)
suil_link_old() {
  # shellcheck disable=SC2031 # runs in the subshell of suil_save_tree
  [ $# = 0 ] || ln -- "$@" "$old/" 2>/dev/null || for file do
    # Not every file system has hard links.
    suil_is "$old/${file##*/}" || cp -a -- "$file" "$old/"
  done
}
# New names come first, so that no file refers to one that is not there yet.
suil_move_tree() {
  suil_move_part "$1" new
  suil_move_part "$1" changed
}
# $3 is the folder to enter first. Its subfolders have their turn before its files.
suil_move_part() (
  [ -z "${3:-}" ] || suil_down "$3"
  new=$own/new$1 below=$1 part=$2
  set --
  for name in "$new"/*/ "$new"/.[!.]*/ "$new"/..?*/; do
    name=${name%/}
    suil_is_folder "$name" || continue
    if suil_is_folder "./${name##*/}"; then
      ! suil_has_entries "$name" || suil_move_part "$below/${name##*/}" "$part" "${name##*/}"
    elif [ "$part" != new ] || ! suil_is "./${name##*/}"; then
      [ "$part" = new ] || rm -f -- "./${name##*/}"
      set -- "$@" "$name"
    fi
    [ $# -lt 500 ] || { mv -f -- "$@" ./; set --; }
  done
  for name in "$new"/* "$new"/.[!.]* "$new"/..?*; do
    if suil_is_folder "$name" || ! suil_is "$name"; then continue; fi
    [ "$part" != new ] || ! suil_is "./${name##*/}" || continue
    set -- "$@" "$name"
    [ $# -lt 500 ] || { mv -f -- "$@" ./; set --; }
  done
  [ $# = 0 ] || mv -f -- "$@" ./
)
suil_has_entries() {
  for suil_entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do ! suil_is "$suil_entry" || return 0; done
  return 1
}
suil_restore_tree() {
  suil_restore_old "$1"
  suil_remove_fresh "$1"
}
suil_restore_old() (
  for name in "$own/old$1"/* "$own/old$1"/.[!.]* "$own/old$1"/..?*; do
    if suil_is_folder "$name"; then
      (suil_down "${name##*/}"; suil_restore_old "$1/${name##*/}")
    elif suil_is "$name"; then
      ! suil_is_folder "./${name##*/}" || suil_remove "${name##*/}"
      mv -f -- "$name" ./
    fi
  done
)
suil_remove_fresh() (
  for name in "$own/fresh$1"/* "$own/fresh$1"/.[!.]* "$own/fresh$1"/..?*; do
    if suil_is_folder "$name"; then
      (suil_down "${name##*/}"; suil_remove_fresh "$1/${name##*/}")
    elif suil_is "$name"; then
      suil_remove "${name##*/}"
    fi
  done
)
