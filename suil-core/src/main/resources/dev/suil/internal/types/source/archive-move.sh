# Lists the unpacked files (see OwnFiles), saves those that they replace, and moves them into place.
# shellcheck shell=sh
if [ -n "${suil_lists:-}" ]; then
  (cd new && suil_entries | suil_digested) >&7 || :
  sync /proc/self/fd/7 2>/dev/null || :
fi
# shellcheck disable=SC2164 # runs under set -e
cd -P ..
suil_save_tree ''
# shellcheck disable=SC2034 # used later: $moving
moving=yes
suil_move_tree ''
