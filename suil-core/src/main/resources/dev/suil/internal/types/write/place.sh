# Places files, links and folders. They are prepared in the private folder of stage.sh, below ./new, and then renamed.
# Needs stage.sh, make.sh and chown.sh. PathScript writes the calls, in the order of this file.
#
#   $folder   the folder in which new paths appear, and which has the private folder
#   $pinned   the folder with the old files, under the names that they have below ./new; empty if there are none
#   $cut_off  for the work of several operations: the status if only some paths were placed. Otherwise empty
#   $only     not empty if it has only one path
#   $outdated the status for an edited file that has changed since it was read
#   $aside    the folders below ./new whose files replace files in other folders
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $cut_off, $only, $outdated
pinned='' aside='' passes_group=''
private=/proc/self/fd/8
suil_is_file() { [ -f "$1" ] && [ ! -L "$1" ]; }
suil_begin() {
  folder=$1
  suil_enter "$folder"
  suil_stage
  # BusyBox has cleared the bit by which new paths get the group of the folder.
  [ ! -g . ] || [ -g new ] || chmod g+s new
}
suil_begin_making() {
  path=$1
  suil_make "$path" parent
  suil_begin "$path"
}
suil_set() {
  owners=$1 mode=$2 keeps_rights=$3
  shift 3
  [ $# -gt 0 ] || return 0
  if [ -n "$keeps_rights" ]; then
    suil_chown "$owners" "$@"
  elif [ -n "$owners" ]; then
    chown -h "$owners" "$@"
  fi
  [ -z "$mode" ] || chmod "$mode" "$@"
}

# What is there already.
suil_adjust_folder() {
  suil_is "$1" || return 0
  suil_is_folder "$1" || suil_fail "$1 exists and is not a directory"
  suil_enter "$1"
  suil_set "$2" "$3" '' .
  exit 0
}
suil_free() {
  for name do
    ! suil_is "../$name" || suil_fail "${folder%/}/$name exists already"
  done
}
suil_may_link() {
  ! suil_is_folder "../$1" || suil_fail "${folder%/}/$1 is a directory"
  [ -L "../$1" ] || [ ! -e "../$1" ] || [ "$2" = true ] ||
    suil_fail "${folder%/}/$1 exists and is not a link; force: true replaces it"
}
suil_pin_here() {
  names=$#
  for name do
    ! suil_is_folder "../$name" || suil_fail "${folder%/}/$name is a directory"
    ! suil_is "../$name" || set -- "$@" "../$name"
  done
  shift "$names"
  [ $# -gt 0 ] || return 0
  mkdir -m 700 was
  pinned=./was
  ! why=$(exec ln -- "$@" was/ 2>&1) || return 0
  # A file that cannot be linked may be a mount point, or immutable. It must not fail after later files are in place.
  [ -z "$cut_off" ] || [ -n "$only" ] || exit 1
  if ! suil_own ..; then
    printf '%s\n' "$why" >&2
    suil_fail "${1#../} cannot be changed safely in this folder of $(stat -c %U ..): declare it with 'as'"
  fi
  pinned=..
}
suil_set_aside() {
  # A default ACL here, which ignores the umask, must not reach the files of other folders.
  (umask 777; : >probe)
  [ "$(stat -c %a probe)" = 0 ] || exit 1
  aside=$* pinned=./was
  set --
  [ -d was ] || set -- was
  for part in $aside; do set -- "$@" "was/$part" "new/$part"; done
  mkdir -m 700 "$@"
}
suil_pin_elsewhere() {
  pins=was/$1 other=$2 here=${PWD%/*}
  shift 2
  suil_enter "$other"
  # Through a link, one file could have two paths.
  [ "$PWD" = "$other" ] && [ "$PWD" != "${here:-/}" ] || exit 1
  # This also shows that the files can be renamed from here.
  ln -- "$@" "$private/$pins/"
  cd -P "$private" || exit
  for name do suil_is_file "$pins/$name" || exit 1; done
}
suil_unchanged() {
  read -r planned is_done
  found=none
  if [ -n "$pinned" ] && suil_is "$pinned/$1"; then
    suil_is_file "$pinned/$1" || suil_fail "$2 is not a regular file, so it cannot be edited"
    found=$(sha256sum <"$pinned/$1")
  fi
  if [ "${found%% *}" != "$planned" ]; then
    echo "$2 has changed since it was read" >&2
    exit "$outdated"
  fi
  [ -z "$is_done" ] || exit 0
}
suil_adjust_file() {
  [ -n "$pinned" ] || { : >"./new/$1"; return 0; }
  suil_is_file "$pinned/$1" || suil_fail "${folder%/}/$1 is not a regular file"
  suil_set "$2" "$3" "$4" "$pinned/$1"
  exit 0
}

# The new paths.
suil_folders() {
  folder_owners=$1 folder_mode=$2
  shift 2
  case $folder_mode in 0[2367]???) passes_group=yes ;; esac
  if [ -z "$passes_group" ] && [ ! -g new ]; then
    mkdir "$@"
    suil_set "$folder_owners" "$folder_mode" '' "$@"
    return
  fi
  # What a folder inherits depends on the final group and mode of its parent.
  for made do
    mkdir "$made"
    suil_set "$folder_owners" "$folder_mode" '' "$made"
  done
}
suil_link() { ln -s -- "$1" "./new/$2"; }
suil_receive() {
  cat >"./new/$1"
  [ $# = 1 ] || [ "$(stat -c %s "./new/$1")" = "$2" ] || suil_fail "$3"
}
# shellcheck disable=SC2034 # the lines that make the content use both
suil_produce() { path=${folder%/}/$1 tmp=./new/$1; }
suil_unpack() {
  if command -v tar >/dev/null 2>&1; then
    tar -xmof - -C new
    return
  fi
  [ -z "$cut_off" ] || exit 1
  # Each file has a header of 512 bytes, with its name at 0 and its size in octal at 124.
  (
    umask 077
    cat >archive
    part() { tail -c "+$(($1 + 1))" archive 2>/dev/null | head -c "$2"; }
    at=0
    while name=$(part "$at" 100 | tr -d '\000') && [ -n "$name" ]; do
      size=$((0$(part $((at + 124)) 11)))
      part $((at + 512)) "$size" >"./new/$name"
      at=$((at + 512 + (size + 511) / 512 * 512))
    done
    rm archive
  )
}

# Their owners and modes. suil_keep_all is suil_keep for many files.
suil_keep_all() {
  [ -n "$pinned" ] || return 0
  for part in . $aside; do suil_keep_in "$part"; done
}
suil_keep_in() {
  part=$1 into=./new/$1/
  set --
  for file in "$into"* "$into".[!.]* "$into"..?*; do
    old=$pinned/$part/${file##*/}
    ! suil_is_file "$file" || ! suil_is_file "$old" || set -- "$@" "$old"
    [ $# -lt 500 ] || { suil_keep_these "$@"; set --; }
  done
  [ $# = 0 ] || suil_keep_these "$@"
}
suil_keep_these() {
  cp --attributes-only --preserve=mode,ownership,xattr "$@" "$into" 2>/dev/null ||
    cp --attributes-only --preserve=mode,ownership "$@" "$into" 2>/dev/null || {
    # This cp copies no ACL, so a file would lack what it inherits in its own folder.
    [ -z "$aside" ] || [ "$part" = . ] || exit 1
    suil_keep_plain "$@"
  }
  [ ! -e /sys/fs/selinux/enforce ] || cp --attributes-only --preserve=context "$@" "$into" 2>/dev/null || :
}
suil_keep_plain() {
  stat -c %u:%g/%a "$@" >rights
  last=
  for old do
    read -r right
    if [ "$right" != "$last" ]; then
      [ -z "$last" ] || suil_set "${last%/*}" "${last#*/}" '' "$@"
      last=$right
      set --
    fi
    set -- "$@" "$into${old##*/}"
  done <rights
  suil_set "${last%/*}" "${last#*/}" '' "$@"
}
suil_files() {
  [ -z "$pinned" ] || suil_set_if replaces "$@"
  suil_set_if new "$@"
}
suil_set_if() {
  wanted=$1 owners=$2 mode=$3 keeps_rights=$4
  [ "$wanted" = replaces ] || owners=$5 mode=$6 keeps_rights=''
  shift 6
  if [ -n "$pinned" ]; then
    files=$#
    for file do
      if suil_is_file "$pinned/${file#new/}"; then kind=replaces; else kind=new; fi
      [ "$kind" != "$wanted" ] || set -- "$@" "$file"
    done
    shift "$files"
  fi
  suil_set "$owners" "$mode" "$keeps_rights" "$@"
}

# The check. suil_show succeeds if the file can be read by its path.
suil_show() {
  chmod 711 . new || exit
  ! suil_own .. || return 0
  # shellcheck disable=SC2034 # the path for the check has $pid
  read -r pid rest </proc/self/stat
  return 1
}
# The file may include others of its folder by a relative path. The check gets only those that it names in a failure,
# because it may write beside the file, and the others may be about to change.
suil_validate() {
  mkdir -m 700 said || exit
  while :; do
    verdict=0
    "$@" >said/out 2>said/err || verdict=$?
    if [ $verdict = 0 ] || ! suil_show_named; then break; fi
  done
  [ ! -s said/out ] || cat said/out
  [ ! -s said/err ] || cat said/err >&2
  return "$verdict"
}
suil_show_named() {
  said=" $(cat said/out said/err) " shown=1
  for other in ../*; do
    case $said in *[!A-Za-z0-9_.-]"${other#../}"[!A-Za-z0-9_.-]* | *[!A-Za-z0-9_.-]"${other#../}".[!A-Za-z0-9]*) ;; *) continue ;; esac
    ! suil_is "new/${other#../}" || continue
    # A file is copied, so that the check cannot change it.
    if [ -f "$other" ] && [ ! -L "$other" ]; then cp -p "$other" new/; else ln -s "../$other" new/; fi || return
    shown=0
  done
  return $shown
}
# The line is PathScript.REJECTED. Its status must not pass for one of an outdated file, or of a group that was cut off.
suil_rejected() {
  echo 'suil: rejected by its validation' >&2
  [ "$1" != "$outdated" ] && [ -z "$cut_off" ] || exit 1
  exit "$1"
}

# Their places. One path needs only suil_place.
suil_place_all() {
  # shellcheck disable=SC2034,SC2317 # suil_leave calls suil_undo, and exits with $status
  suil_undo() { status=${cut_off:-$status}; }
  set --
  # New names come first, because a file that is replaced may refer to them.
  for wanted in new ${pinned:+replaces}; do
    for entry in new/* new/.[!.]* new/..?*; do
      case " $aside " in *" ${entry#new/} "*) [ ! -d "$entry" ] || continue ;; esac
      if [ -n "$pinned" ] && suil_is "$pinned/${entry#new/}"; then kind=replaces; else kind=new; fi
      [ "$kind" != "$wanted" ] || ! suil_is "$entry" || set -- "$@" "$entry"
    done
  done
  [ $# -gt 0 ] || return 0
  ! mv -f -- "$@" ../ 2>/dev/null || return 0
  for entry do
    ! suil_is "$entry" || suil_place "${entry#new/}"
  done
}
suil_place_elsewhere() {
  from=$private/new/$1
  suil_enter "$2"
  set --
  for file in "$from"/* "$from"/.[!.]* "$from"/..?*; do
    [ ! -f "$file" ] || set -- "$@" "$file"
  done
  mv -f -- "$@" ./
}
