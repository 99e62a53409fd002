# Sets $from and $to to the line numbers of the markers $begin and $end in $old.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $begin, $old, $end, $path
from=$(grep -n -F -x -e "$begin" "$old" | cut -d : -f 1)
to=$(grep -n -F -x -e "$end" "$old" | cut -d : -f 1)
if [ -n "$from$to" ] && ! [ "$from" -lt "$to" ] 2>/dev/null; then
  echo "each marker must be in $path once, '$begin' above '$end'" >&2
  exit 1
fi
