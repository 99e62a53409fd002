# Brings the folder $path into line with its source. SyncScript sends an archive with the paths to place, below ./new,
# with the lines for the host's list, and last with the calls of these functions. Needs place.sh, tree-merge.sh and
# archive-start.sh. A folder is given by its path below $path, such as ./lib.
# shellcheck disable=SC2154,SC2034 # the other scripts and the calls share the variables
# shellcheck shell=sh
nl='
'
top=$PWD
suil_reach() { suil_cd "$top/$1" && [ "$PWD" = "$top${1#.}" ]; }
suil_to() { suil_reach "$1" || suil_fail "$path${1#.} is no longer a directory"; }
suil_delete() (
  suil_reach "$1" || exit 0
  folder=$path${1#.}
  shift
  rm -f -- "$@" || suil_fail "cannot remove the old files from $folder"
)
# A folder stays if others have put something into it.
suil_delete_folders() (
  suil_reach "$1" || exit 0
  shift
  rmdir -- "$@" 2>/dev/null || :
)
suil_adjust_here() (
  suil_to "$1"
  suil_set "$2" "$3" '' .
)
# The files get second names in the private folder, which no other user can replace with a link.
suil_adjust_files() (
  owners=$2 mode=$3 keeps_rights=$4
  suil_to "$1"
  shift 4
  pins=$(mktemp -d "$own/pins.XXXXXX")
  if ln -- "$@" "$pins/" 2>/dev/null; then
    cd -P "$pins" || exit
  else
    suil_own . || suil_fail "the files in $PWD cannot be changed safely in this folder of $(stat -c %U .): declare it with 'as'"
  fi
  [ -z "$mode" ] || for file do suil_is_file "$file" || suil_fail "${file#./} is no longer a regular file"; done
  suil_set "$owners" "$mode" "$keeps_rights" "$@"
)
# A new file gets what the one that it replaces has, such as an ACL.
suil_inherit() {
  mkdir -p "old/$1"
  (
    suil_to "$1"
    into=$own/old/$1/
    shift
    ln -- "$@" "$into" 2>/dev/null || for file do suil_is "$into$file" || ! suil_is "$file" || cp -a -- "$file" "$into"; done
  )
  pinned=./old
}
# Lists what is about to change (see OwnFiles), and moves it into place. The order is safe to stop at any point.
suil_publish() {
  if [ -n "${suil_lists:-}" ]; then
    { cat list; [ -z "$1" ] || suil_list_links; } >&7
    sync /proc/self/fd/7 2>/dev/null || :
  fi
  (cd -P .. || exit; suil_move_tree '')
}
suil_list_links() (
  cd new || exit
  find . -type l -exec stat -c 'link-%s-%Y  %n//' {} + |
    awk '{ gsub(/\r/, "//r"); line = line $0 } sub(/\/\/$/, "", line) { print line; line = ""; next } { line = line "//n" }'
)

suil_stage
# BusyBox has cleared the bit by which new paths get the group of the folder.
[ ! -g . ] || [ -g new ] || chmod g+s new
EXTRACT_UNSAFE_SYMLINKS=1 tar -xmof -
# shellcheck disable=SC1091 # it is in the archive
. ./calls
