# Runs systemctl for $unit. Needs unit-states.sh. See SystemdScripts.
# shellcheck disable=SC2154
# shellcheck shell=sh
suil_said() {
  journalctl -q --sync 2>/dev/null || :
  journalctl -q --no-pager -o cat -n 10 _SYSTEMD_UNIT="$unit" 2>/dev/null || :
  # It did not run before, and would be started again and again.
  [ "${verb:-}" != start ] || systemctl --no-ask-password stop -- "$unit" 2>/dev/null </dev/null || :
  exit 1
}
# Prints the running units that a property of $unit names.
suil_running() {
  for other in $(suil_property "$1" "$unit"); do
    ! systemctl -q is-active -- "$other" || printf '%s\n' "$other"
  done
}
suil_unit() {
  known=$(systemctl show -p NeedDaemonReload,ActiveState,ControlGroup,TriggeredBy -- "$unit") || :
  case $known in *NeedDaemonReload=yes*) systemctl daemon-reload ;; esac
  case $1:$known in
    *=active*) ;;
    *start:*ControlGroup=/*) suil_end_orphans "$unit" ;;
  esac
  case $1:$known in reload-or-restart:*.socket*)
    # On a reload, sshd binds its port again, and ends if the socket has it. Other servers keep their socket.
    program=$(suil_program "$unit")
    if [ "${program##*/}" = sshd ] && [ -n "$(suil_running TriggeredBy)" ] && systemctl -q is-active -- "$unit"; then
      "$program" -t || exit 1
      set -- restart
    fi
  esac
  systemctl --no-ask-password "$1" -- "$unit" </dev/null || suil_said
  case $1 in start|restart|reload-or-restart)
    [ "$(systemctl show -p Type -- "$unit")" != Type=simple ] || sleep 0.2
    case $(systemctl show -p ActiveState,SubState -- "$unit") in *=failed*|*=auto-restart*)
      echo "$unit was started and failed at once" >&2
      suil_said
    esac
  esac
}
