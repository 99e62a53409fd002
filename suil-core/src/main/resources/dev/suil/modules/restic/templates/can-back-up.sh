# After repository.sh and snapshot-ids.sh: fails if the repository is read-only, or if the options $keep would remove
# snapshots of $node that were made before the host had this module.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
# This writes a lock, and removes it. restic tries again for minutes if it cannot.
if ! found=$(timeout 20 restic cat config 2>&1); then
  case $found in
    *'already locked'*) ;;
    *'Save(<lock'* | *'unable to create lock'*)
      fail "restic cannot write to the repository: $(printf '%s\n' "$found" | head -n 1)" ;;
  esac
fi
ask() { restic "$@" --no-lock --compact --host "$node"; }
if [ "$keep" ] && [ -z "$(ask snapshots --path /var/backups/restic | ids)" ]; then
  count=$(eval "ask forget --dry-run --group-by host $keep" | removed_ids | wc -l)
  [ "$count" = 0 ] || fail "the repository has older snapshots of this host, and restic.keep would remove $count of them:\
 keep more, use another repository, or remove them with 'restic forget'"
fi
