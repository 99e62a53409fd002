# Saves the files that the archive replaces, and moves the unpacked files into place.
# shellcheck shell=sh
# shellcheck disable=SC2164 # runs under set -e
cd -P ..
suil_save_tree ''
# shellcheck disable=SC2034 # used later: $moving
moving=yes
suil_move_tree ''
