# Prints the units of $apps that are not in $units any more, timers first. " first" follows a unit that must stop before
# a release starts: it has a port, or its application is not in $present.
# shellcheck disable=SC2154
# shellcheck shell=sh
cd /etc/systemd/system || exit 0
grep -sH '^# Part of the application ' -- *-*.timer *-*.service | while IFS=: read -r unit line; do
  case " $apps " in *" ${line##* } "*) ;; *) continue ;; esac
  case " $units " in *" $unit "*) continue ;; esac
  # A process can become an application of its own.
  case " $present " in *" ${unit%.service} "*) continue ;; esac
  case " $present " in *" ${line##* } "*) grep -q '^ExecStartPost=.*app-health' "$unit" ;; esac && unit="$unit first"
  echo "$unit"
done
