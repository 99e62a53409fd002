# Prints what has changed, if this host has a repository and $place is another one that does not exist yet.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $place, $node
[ -e /etc/restic/environment ] || exit 0
was=$(sed -n 's/^  restic backup --host \([^ ]*\) .*/\1/p' /usr/local/sbin/restic-backup 2>/dev/null)
renamed=
[ "${was:-$node}" = "$node" ] || renamed="the node was named $was"
# The command of a risk can hold no secret.
if [ -z "$place" ]; then
  [ -z "$renamed" ] || echo "$renamed and restic.repository may contain {node}"
  exit 0
fi
set -a
# shellcheck disable=SC1091 # a file of the host
. /etc/restic/environment
[ "$RESTIC_REPOSITORY" != "$place" ] || exit 0
found=$(RESTIC_REPOSITORY=$place timeout 15 restic --no-lock --no-cache cat config 2>&1 </dev/null) && exit 0
case $found in *'wrong password'*) exit 0 ;; esac
echo "${renamed:-restic.repository has changed}; to keep using the old backups, move them, or set restic.repository to their place"
