# Tells node-exporter, if the host has it, when the last complete backup was.
# shellcheck shell=sh
metrics=$(sed -n 's/^--collector[.]textfile[.]directory=//p' /etc/default/prometheus-node-exporter 2>/dev/null) || :
[ -d "$metrics" ] || metrics=/var/lib/prometheus/node-exporter

write_metrics() {
  [ -d "$metrics" ] || return 0
  next=$(systemd-analyze calendar "$(sed -n 's/^OnCalendar=//p' /etc/systemd/system/restic-backup.timer)" |
    sed -n 's/^ *\(Next elapse\|(in UTC)\): //p' | tail -n 1)
  {
    echo "restic_last_success_timestamp_seconds $1"
    if [ "$1" != 0 ] && next=$(date -d "$next" +%s 2>/dev/null); then echo "restic_backup_interval_seconds $((next - $1))"; fi
  } >"$metrics/restic.new"
  chmod 644 "$metrics/restic.new"
  mv "$metrics/restic.new" "$metrics/restic.prom"
}
