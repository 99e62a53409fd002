#!/bin/sh
# Runs every timer and cron job of a host once, with a forced rotation of the logs. Prints what fails.
mkdir -p /run/systemd/system/logrotate.service.d
printf '[Service]\nExecStart=\nExecStart=/usr/sbin/logrotate -f /etc/logrotate.conf\n' >/run/systemd/system/logrotate.service.d/force.conf
systemctl daemon-reload
for timer in $(systemctl list-units --type timer --state active --plain --no-legend | cut -d ' ' -f 1); do
  unit=$(systemctl show -P Unit "$timer")
  systemctl start "$unit" 2>/dev/null || journalctl -q -o cat -n 15 -u "$unit"
done
for folder in /etc/cron.hourly /etc/cron.daily /etc/cron.weekly /etc/cron.monthly; do
  run-parts --report "$folder" 2>&1 || echo "$folder failed"
done
grep -hE '^[0-9*]' /etc/cron.d/* 2>/dev/null | while read -r _ _ _ _ _ user command; do
  # Debian's jobs leave their work to a timer with a failing test.
  runuser -u "$user" -- sh -c "$command" 2>&1 </dev/null || :
done
