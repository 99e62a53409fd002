# Waits for the end of the boot, and fails if a unit has failed. As in a switch, a service that waits for its restart
# counts only if it ended with an error.
# shellcheck shell=sh
systemctl is-system-running --wait >/dev/null || true
units=$(systemctl list-units --state=failed,auto-restart --plain --no-legend --full) || exit
failed=$(printf '%s\n' "$units" | while read -r unit _ state _; do
  case $state:$unit in
    failed:*) printf ' %s' "$unit" ;;
    *.service) [ "$(systemctl show --property ExecMainStatus --value -- "$unit")" = 0 ] || printf ' %s' "$unit" ;;
  esac
done)
[ -z "$failed" ] || { printf 'failed units:%s\n' "$failed"; exit 4; }
