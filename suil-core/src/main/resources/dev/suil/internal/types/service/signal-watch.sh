# Reports the units in the arguments that have ended after $age milliseconds. Needs unit-watch.sh and state-paths.sh.
# See UnitWatch.
# shellcheck disable=SC2154,SC2034
# shellcheck shell=sh
suil_since=$(suil_time -r "$locks/lock") || exit 1
sleep $((age / 1000))
suil_show "$@" | while suil_next_unit; do
  # A clean end after which systemd starts the unit again is a way to restart it.
  case $active:$sub:$result in *:auto-restart*:success) continue ;; *:auto-restart* | inactive:* | failed:*) ;; *) continue ;; esac
  suil_last_job
  if [ "$last" = stopped ] || [ -n "$job" ]; then continue; fi
  printf 'crashed %s %s\n' "$id" "$id"
  suil_reason "$id" | cut -c 1-1000 | sed 's/^/log /'
done
