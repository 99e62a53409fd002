# Creates and enters the folder $path. If the script fails after it sets $moving, the old files are put back.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $path, $own
! suil_is "$path" || suil_is_folder "$path" || suil_fail "$path exists and is not a directory"
moving=
suil_undo() {
  [ -z "$moving" ] || (cd -P "$own/.."; suil_restore_tree '') ||
    echo "a part of the new files is left in $path" >&2
}
suil_make "$path"
suil_enter "$path"
