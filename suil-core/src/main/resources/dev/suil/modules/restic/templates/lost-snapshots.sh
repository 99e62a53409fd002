# After snapshot-ids.sh: prints something if the options $keep remove a snapshot of $node that the installed ones keep.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
script=/usr/local/sbin/restic-backup
[ -e $script ] || exit 0
was=$(sed -n 's/ *"\$@"$//; s/^ *\(--keep-\)/\1/p' $script)
[ "$was" != "$keep" ] || exit 0
# A snapshot stays if any rule keeps it, so another rule removes none. Without a rule above 0, restic has kept them all.
only_added=$(echo "$was" | grep '=[^0]') || :
for rule in $was; do
  case " $keep " in *" $rule "*) ;; *) only_added= ;; esac
done
[ -z "$only_added" ] || exit 0
ask() { timeout 9 $script forget --dry-run --no-lock --no-cache --compact --host "$node" --group-by host "$@" 2>&1; }
if now=$(eval "ask $keep") && { [ -z "$was" ] || before=$(eval "ask $was"); }; then
  ! echo "$now" | removed_ids | grep -qvxF "$(echo "$before" | removed_ids)" || echo 'restic.keep keeps fewer than before'
else
  # The apply refuses an option that restic does not know.
  case $now in *'unknown flag'* | *'invalid argument'*) exit 0 ;; esac
  echo 'restic.keep has changed, and the repository does not say what that removes'
fi
