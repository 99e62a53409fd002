# Finds the units that have crashed since the time $suil_since. Needs unit-judge.sh.
# shellcheck disable=SC2154
# shellcheck shell=sh
# Reads the judge's lines, and prints the milliseconds until the youngest process is $age old.
suil_time_left() {
  now=$(suil_millis now) left=0
  while IFS='|' read -r _ _ _ _ health _ started _; do
    case $health in running | starting) started=$(suil_millis "$started") ;; *) continue ;; esac
    [ "$started" -lt "$since" ] || [ $((started + age - now)) -le "$left" ] || left=$((started + age - now))
  done
  echo $((left < age ? left : age))
}

# Reads the judge's lines of one or two moments. A unit that systemd has started again has another invocation ID.
suil_crashed() {
  seen=' '
  while IFS='|' read -r _ owner role name health invocation _ changed; do
    case " ${suil_excused:-} " in *" $name "*) [ "$role" = self ] || continue ;; esac
    case $health in
      failed | ended | restarting) ;;
      exited) case "$role ${suil_daemons:-} " in self*" $owner "* | *" $name "*) ;; *) continue ;; esac ;;
      running)
        case $seen in
          *" $name=$invocation "*) continue ;;
          *" $name="*) ;;
          *) seen="$seen$name=$invocation "; continue ;;
        esac
        ;;
      *) continue ;;
    esac
    [ "$(suil_millis "$changed")" -lt "$since" ] || printf '%s %s\n' "$owner" "$name"
  done | sort -u
}

# suil_watch MILLISECONDS UNIT...: waits until each process that has started since $suil_since is that old. Prints
# "UNIT PART" for each crash. The parts in $suil_excused do not count. The units in $suil_daemons must not even exit with 0.
suil_watch() (
  age=$1 since=$(suil_millis "@$suil_since")
  shift
  first=$(suil_judge "$@")
  left=$(printf '%s\n' "$first" | suil_time_left)
  {
    printf '%s\n' "$first"
    if [ "$left" -gt 0 ]; then
      sleep "$((left / 1000)).$(printf %03d $((left % 1000)))"
      suil_judge "$@"
    fi
  } | suil_crashed
)

# Prints the last lines of the journal since $suil_since that the arguments match.
suil_log() (
  # The journal may still be reading the last lines, which have the reason.
  said=
  for try in 1 2 3 4 5 6 7 8 9 10; do
    journalctl -q --sync || :
    earlier=$said said=$(journalctl -q --no-pager -o cat --since "@$suil_since" "$@" | awk '!seen[$0]++' | tail -n 10)
    [ "$said" != "$earlier" ] || [ "$said$try" = 1 ] || break
    sleep 0.2
  done
  [ -z "$said" ] || printf '%s\n' "$said"
) </dev/null 2>/dev/null

# Prints what the unit $1 has logged. If that is nothing, prints what systemd says about it, apart from the progress
# of its jobs. systemd logs the unset variables of a command under the unit's name.
suil_reason() {
  suil_log _SYSTEMD_UNIT="$1" | grep -v 'Referenced but unset environment variable' | grep . ||
    suil_log _PID=1 UNIT="$1" | grep -vE '^(Start|Stopp|Reload)(ing|ed) |^(Finished|Failed to start|Reload failed for) ' || :
}
