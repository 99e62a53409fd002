# Removes the containers and networks. The secrets stay as long as there is data. Needs compose-back.sh.
# shellcheck disable=SC2154 # set earlier
# shellcheck shell=sh
suil_find_engine
if [ -n "$engine" ] && suil_has "$engine"; then
  suil_start_engine
  suil_begin
  : >"$state/previous/replaced"
  suil_remove_unit
  suil_remove_containers
else
  suil_remove_unit
fi
rm -rf "$state/applied" "$state/unfinished"
[ -z "$(suil_data)" ] || exit 0
[ ! -e "$state/secrets" ] || while IFS= read -r file; do
  rm -f -- "$file"
  rmdir -- "${file%/*}" 2>/dev/null || :
done <"$state/secrets"
rm -f "$state/engine" "$state/data" "$state/secrets"
rmdir "$state" 2>/dev/null || :
