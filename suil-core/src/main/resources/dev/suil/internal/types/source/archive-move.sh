# Lists the unpacked files (see OwnFiles), saves those that they replace, and moves them into place.
# $suil_stamp names the archive's stamp unless it is the plain one, and $suil_others those of the other declared archives.
# shellcheck shell=sh

# Whether the archive of the stamp $1 may have a file that is about to be replaced.
suil_overlaps() {
  { grep '^include ' "$1" 2>/dev/null || echo 'include *'; } | while IFS= read -r line; do
    find new -path "new/${line#include }" ! -name '.suil-archive*'
  done | grep -q .
}
for stamp in new/.suil-archive new/.suil-archive-????????????; do
  [ "$stamp" = "new/${suil_stamp:-.suil-archive}" ] || ! suil_is "$stamp" || rm -rf "$stamp"
done
# An archive that has left the data loses its stamp with its files, so that it is unpacked again if it returns.
set --
for stamp in ../.suil-archive ../.suil-archive-????????????; do
  case " ${suil_stamp:-.suil-archive} ${suil_others:-} " in *" ${stamp#../} "*) continue ;; esac
  if [ -f "$stamp" ] && [ ! -L "$stamp" ] && suil_overlaps "$stamp"; then set -- "$@" "${stamp#.}"; fi
done
if [ -n "${suil_lists:-}" ]; then
  (cd new && suil_entries | suil_digested) >&7 || :
  [ $# = 0 ] || printf 'gone  %s\n' "$@" >&7 || :
  sync /proc/self/fd/7 2>/dev/null || :
fi
# shellcheck disable=SC2164 # runs under set -e
cd -P ..
suil_save_tree ''
[ $# = 0 ] || rm -f -- "$@"
# shellcheck disable=SC2034 # used later: $moving
moving=yes
suil_move_tree ''
