# Takes the paths in $@ off the list of files that suil wrote. An original goes only if it is back in its place.
# shellcheck shell=sh
state=${SUIL_NODE_STATE:-/var/lib/suil}
[ -f "$state/originals.list" ] || exit 0
umask 077
for path do
  ! cmp -s "$state/originals$path" "$path" || rm -f "$state/originals$path"
  [ -e "$state/originals$path" ] || printf '%s\n' "$path"
done >"$state/originals.gone"
grep -vxF -f "$state/originals.gone" "$state/originals.list" >"$state/originals.new" || [ $? = 1 ]
[ ! -s "$state/originals.gone" ] || mv -f "$state/originals.new" "$state/originals.list"
rm -f "$state/originals.gone" "$state/originals.new"
