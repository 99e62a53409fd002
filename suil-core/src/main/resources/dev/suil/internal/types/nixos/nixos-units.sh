# Waits for the end of the boot, and fails if a unit of the system has failed.
# shellcheck shell=sh
systemctl is-system-running --wait >/dev/null || true
units=$(systemctl list-units --state=failed,auto-restart --plain --no-legend) failed=
for unit in $(printf '%s\n' "$units" | cut -d ' ' -f 1); do
  [ ! -e "/run/current-system/etc/systemd/system/$unit" ] || failed="$failed $unit"
done
[ -z "$failed" ] || { echo "failed units:$failed"; exit 4; }
