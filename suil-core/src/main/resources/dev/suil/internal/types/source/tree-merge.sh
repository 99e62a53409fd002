# Moves a new tree over an existing one, and can undo that. See TreeMerge.
# shellcheck shell=sh
own=/proc/self/fd/8
suil_save_tree() (
  # shellcheck disable=SC2030 # suil_link runs in this subshell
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
    [ $# -lt 500 ] || { suil_link "$@"; set --; }
  done
  suil_link "$@"
)
suil_link() {
  # shellcheck disable=SC2031 # runs in the subshell of suil_save_tree
  [ $# = 0 ] || ln -- "$@" "$old/" 2>/dev/null || for file do
    # Not every file system has hard links.
    suil_is "$old/${file##*/}" || cp -a -- "$file" "$old/"
  done
}
suil_move_tree() (
  new=$own/new$1
  set -- "$1"
  for name in "$new"/* "$new"/.[!.]* "$new"/..?*; do
    name=${name##*/}
    if ! suil_is "$new/$name"; then
      continue
    elif suil_is_folder "$new/$name" && suil_is_folder "./$name"; then
      (suil_down "$name"; suil_move_tree "$1/$name")
    else
      ! suil_is_folder "$new/$name" || rm -f -- "./$name"
      set -- "$@" "$new/$name"
    fi
    [ $# -lt 500 ] || { suil_move "$@"; set -- "$1"; }
  done
  suil_move "$@"
)
suil_move() {
  shift
  [ $# = 0 ] || mv -f -- "$@" ./
}
suil_restore_tree() (
  old=$own/old$1 fresh=$own/fresh$1
  for name in "$fresh"/* "$fresh"/.[!.]* "$fresh"/..?*; do
    name=${name##*/}
    if suil_is_folder "$fresh/$name"; then
      (suil_down "$name"; suil_restore_tree "$1/$name")
    elif suil_is "$fresh/$name"; then
      suil_remove "$name"
    fi
  done
  for name in "$old"/* "$old"/.[!.]* "$old"/..?*; do
    name=${name##*/}
    if suil_is "$old/$name" && ! suil_is_folder "$old/$name"; then
      ! suil_is_folder "./$name" || suil_remove "$name"
      mv -f -- "$old/$name" ./
    fi
  done
)
