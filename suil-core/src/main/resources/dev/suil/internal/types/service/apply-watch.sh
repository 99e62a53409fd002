# Watches the units in the arguments for $age milliseconds. Needs unit-watch.sh and state-paths.sh. See UnitWatch.
# shellcheck disable=SC2154,SC2034
# shellcheck shell=sh
[ -d /run/systemd/system ] || exit 0
# The lock was written when the apply began.
suil_since=$(suil_time -r "$locks/lock") || exit 1
suil_watch "$age" "$@" | while read -r owner part; do
  printf 'crashed %s %s\n' "$owner" "$part"
  systemctl show -p Requires,BindsTo,PartOf -- "$part" </dev/null | cut -d = -f 2- | tr ' ' '\n' | sed -n 's/^./follows &/p'
  suil_reason "$part" | cut -c 1-1000 | sed 's/^/log /'
done
