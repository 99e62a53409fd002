# Prints each unit of a process or a timer, with its application, timers first. "port" follows if it has one.
# shellcheck shell=sh
cd /etc/systemd/system || exit 0
grep -sH -e '^# Part of the application ' -e '^ExecStartPost=.*app-health' -- *-*.timer *-*.service | awk -F : '
  $2 ~ /^#/ { units[++count] = $1; sub(/.* /, ""); apps[count] = $0; next }
  { port[$1] = " port" }
  END { for (i = 1; i <= count; i++) print units[i], apps[i] port[units[i]] }'
