# Functions for systemd units, shared by the operations and by the undo.
# shellcheck shell=sh
suil_property() { systemctl show -p "$1" -- "$2" | sed 's/^[^=]*=//'; }
suil_program() { suil_property ExecStart "$1" | sed -n '1s/^{ path=\([^ ]*\) .*/\1/p'; }
# Stops units that are started again at once. The units that require them keep running.
suil_pause() { systemctl --no-ask-password --job-mode=ignore-dependencies stop -- "$@" </dev/null; }

# Prints the servers of a stopped unit that systemd has lost and that still listen. Sessions and jobs do not count.
suil_orphans() (
  shown=$(systemctl show -p ActiveState,ControlGroup -- "$1") || exit 0
  case $shown in *ControlGroup=/*) ;; *) exit 0 ;; esac
  case $shown in *=inactive* | *=failed*) ;; *) exit 0 ;; esac
  group=$(suil_property ControlGroup "$1")
  program=$(readlink -f "$(suil_program "$1")") || exit 0
  listening=$(cat /proc/net/tcp /proc/net/tcp6 | awk '$4 == "0A" { print "socket:[" $10 "]" }')
  cat "/sys/fs/cgroup$group/cgroup.procs" "/sys/fs/cgroup/systemd$group/cgroup.procs" | while read -r pid; do
    runs=$(readlink "/proc/$pid/exe") || continue
    runs=${runs% (deleted)}
    case $program in
      "$runs") ;;
      */init.d/*) sed 's/#.*//' "$program" | grep -qwF -e "$runs" || continue ;;
      *) continue ;;
    esac
    if grep -q '^PPid:.1$' "/proc/$pid/status" && readlink "/proc/$pid/fd/"* | grep -qxF -e "$listening"; then
      echo "$pid"
    fi
  done
) 2>/dev/null
suil_end_orphans() {
  orphans=$(suil_orphans "$1") tries=0
  for orphan in $orphans; do kill "$orphan" || :; done
  while [ -n "$orphans" ] && [ $((tries += 1)) -le 100 ]; do
    sleep 0.1
    orphans=$(suil_orphans "$1")
  done
}
