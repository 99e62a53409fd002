# Restarts fail2ban. It reads its jails only after it has started, and writes its reason for ending to its own log.
# shellcheck shell=sh
systemctl restart fail2ban.service
started=$(systemctl show -p InvocationID --value fail2ban.service) tries=0
# It prints this after its jails, and then stops answering at once if it has rejected one.
until journalctl -q -o cat _SYSTEMD_INVOCATION_ID="$started" 2>/dev/null | grep -q '^Server ready' ||
  ! systemctl -q is-active fail2ban.service || [ $((tries += 1)) -gt 100 ]; do
  sleep 0.1
done
if ! fail2ban-client ping >/dev/null 2>&1 || ! systemctl -q is-active fail2ban.service; then
  echo 'fail2ban has ended after its start' >&2
  tail -n 200 /var/log/fail2ban.log 2>/dev/null |
    awk '/Starting Fail2ban/ { why = "" } sub(/.*NOK: /, "") { why = substr($0, 1, 300) } END { print why }' >&2
  journalctl -q --no-pager -o cat -n 5 -u fail2ban.service >&2 || :
  exit 1
fi
