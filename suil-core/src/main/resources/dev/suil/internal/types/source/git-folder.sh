# Creates and enters the folder $path for a Git work tree.
# shellcheck shell=sh
command -v git >/dev/null 2>&1 || suil_fail 'git is not installed'
# shellcheck disable=SC2154 # set earlier: $path
! suil_is "$path" || suil_is_folder "$path" || suil_fail "$path exists and is not a directory"
suil_make "$path"
suil_enter "$path"
