# Finds the dumps that nothing has tried yet. The installed script counts, because it can be older than the data.
# $ready has its lines for the dumps of ready modules.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
script=/usr/local/sbin/restic-backup
ready_untried='' own_untried=''
for mark in /var/cache/restic/unproved/*; do
  name=${mark##*/}
  if [ ! -e "$mark" ] || [ -s "$mark" ] || ! grep -qs -e --try-dumps $script; then continue; fi
  if printf '%s\n' "$ready" | grep -q "^dump $name "; then
    ready_untried="$ready_untried $name"
  elif grep -q "^dump $name " $script; then
    own_untried="$own_untried $name"
  fi
done

# Tries those of ready modules side by side, and prints why they fail.
try_ready_dumps() {
  tries='' status=0
  for name in $ready_untried; do
    $script --try-dumps "$name" &
    tries="$tries $!"
  done
  for try in $tries; do wait "$try" || status=1; done
  return $status
}
