# Lists the services that are meant to keep running. See UnitWatch.
# shellcheck shell=sh
systemctl list-units --type=service --state=running --plain --no-legend --no-pager </dev/null | awk '{ print $1 }' |
  grep -vE '^(user|getty|serial-getty|container-getty|systemd-[^@]*)[@.]' | tr '\n' '\0' |
  xargs -0 -r systemctl show -p Id,BusName,TriggeredBy,Transient,StopWhenUnneeded -- |
  awk -v RS= '!/(BusName|TriggeredBy)=[^\n]|=yes/ { for (i = 1; i <= NF; i++) if (sub(/^Id=/, "", $i)) print $i }'
