# Runs systemctl for $unit. Needs unit-states.sh. See SystemdScripts.
# shellcheck disable=SC2154
# shellcheck shell=sh
# Only lines from now on can explain a failure. Not every date knows fractions of a second.
suil_since=$(date +%s.%N)
case $suil_since in *.?????????) suil_since=${suil_since%???} ;; *) suil_since=${suil_since%.*} ;; esac
suil_said() {
  # The journal may still be reading the last lines, which have the reason.
  said=
  for try in 1 2 3 4 5 6 7 8 9 10; do
    journalctl -q --sync 2>/dev/null || :
    earlier=$said said=$(journalctl -q --no-pager -o cat --since "@$suil_since" _SYSTEMD_UNIT="$unit" 2>/dev/null | tail -n 10)
    [ "$said" != "$earlier" ] || [ "$said$try" = 1 ] || break
    sleep 0.2
  done
  [ -z "$said" ] || printf '%s\n' "$said"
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
# A reload often only sends a signal to the server $main. These functions wait for its result.
suil_children() { grep -ls "^PPid:.$main\$" /proc/[0-9]*/status || :; }
suil_has_new_child() { suil_children | grep -qvxF -e "${children:-none}"; }
# Waits for at most $1 tenths of a second, until the status of the server has $3 lines that match $2.
suil_await_status() {
  tries=$(($1 * 10))
  while [ -e "/proc/$main" ] && [ "$(grep -cE "$2" "/proc/$main/status" 2>/dev/null)" != "$3" ]; do
    [ $((tries -= 1)) -gt 0 ] || return 1
    sleep 0.01
  done
}
suil_before_reload() {
  main=$(suil_property MainPID "$unit") server=
  [ -r "/proc/${main:-0}/cmdline" ] || return 0
  server=$(tr '\0' ' ' <"/proc/$main/cmdline") children=$(suil_children) logged=0 cursor=
  case $server in
    'nginx: master'*)
      server=nginx
      [ ! -f "/proc/$main/fd/2" ] || logged=$(stat -L -c %s "/proc/$main/fd/2")
      ;;
    *haproxy\ *-W*)
      server=haproxy
      journalctl -q --sync 2>/dev/null || :
      cursor=$(journalctl -q -n 1 --show-cursor -o cat 2>/dev/null | sed -n 's/^-- cursor: //p')
      ;;
    *) server=other ;;
  esac
}
# Whether an old worker still accepts requests, or a new one is still starting. It takes its name when it is ready.
suil_nginx_changes_workers() {
  for one in $(suil_children); do
    case $(tr -d '\0' 2>/dev/null <"${one%status}cmdline") in
      *'shutting down'*) ;;
      'nginx: master'*) return 0 ;;
      'nginx: worker'*) case $children in *"$one"*) return 0 ;; esac ;;
    esac
  done
  return 1
}
# nginx blocks signals while it works. It starts new workers only if it accepts the configuration.
suil_nginx_reloaded() {
  if suil_await_status 1200 '^(State:.S|(ShdPnd|SigBlk):.0+$)' 3; then
    tries=100
    while suil_nginx_changes_workers && [ $((tries -= 1)) -gt 0 ]; do sleep 0.01; done
    ! suil_has_new_child || return 0
  fi
  echo "$unit did not take the new configuration" >&2
  [ -f "/proc/$main/fd/2" ] || suil_said
  tail -c "+$((logged + 1))" "/proc/$main/fd/2" | sed -nE 's/^[^[]*(\[(emerg|alert)\]) [0-9#]+:/nginx: \1/p' |
    awk '!seen[$0]++ && ++count <= 10' | grep . >&2 || suil_said
  exit 1
}
suil_haproxy_reloaded() {
  tries=600
  until suil_has_new_child && systemctl show -p ActiveState -- "$unit" | grep -q =active; do
    said=$(journalctl -q --no-pager -o cat ${cursor:+"--after-cursor=$cursor"} _SYSTEMD_UNIT="$unit" 2>/dev/null) || :
    case $said in *'Loading failure'* | *'Failed to load worker'*) tries=0 ;; esac
    if [ $((tries -= 1)) -le 0 ] || [ ! -e "/proc/$main" ]; then
      echo "$unit did not take the new configuration" >&2
      printf '%s\n' "$said" | grep -F '[ALERT]' >&2 || suil_said
      exit 1
    fi
    sleep 0.1
  done
}
# Servers such as Apache and sshd end if they cannot use the configuration. A busy server may never sleep.
suil_other_reloaded() {
  suil_await_status 10 '^(State:.S|ShdPnd:.0+$)' 2 || :
  sleep 0.3
  case $(systemctl show -p ActiveState,SubState -- "$unit") in *=failed* | *=inactive* | *=deactivating* | *=auto-restart*)
    echo "$unit ended when it was reloaded" >&2
    suil_said
  esac
}
suil_quadlet_errors() {
  generator=/usr/lib/systemd/system-generators/podman-system-generator
  [ -x "$generator" ] && [ "$(suil_property LoadState "$unit")" = not-found ] || return 0
  "$generator" --dryrun 2>&1 >/dev/null | grep -v 'Loading source' >&2 || :
}
# A unit that systemd keeps restarting is active for a moment each time, with another invocation ID.
suil_fails_at_once() {
  began=$(systemctl show -p Type,InvocationID -- "$unit") || :
  case $began in *Type=simple* | *Type=exec*) sleep 0.2 ;; *) began= ;; esac
  went=$(systemctl show -p ActiveState,SubState,InvocationID -- "$unit") || :
  case $went in *=failed* | *=auto-restart*) return 0 ;; esac
  began=${began#*InvocationID=} went=${went#*InvocationID=}
  began=${began%%[!0-9a-f]*} went=${went%%[!0-9a-f]*}
  [ -n "$began" ] && [ -n "$went" ] && [ "$began" != "$went" ]
}
suil_unit() {
  known=$(systemctl show -p NeedDaemonReload,LoadState,UnitFileState,ActiveState,ControlGroup,TriggeredBy -- "$unit") || :
  # systemd does not notice a new file for a generator, such as a quadlet of podman or one of its drop-ins.
  case $1:$known in *NeedDaemonReload=yes* | *start:*=generated*) systemctl daemon-reload ;; *mask:*) ;;
    *=not-found*) systemctl daemon-reload; suil_quadlet_errors ;;
  esac
  # A generator decides if its unit starts at boot.
  [ "$1" != enable ] || [ "$(systemctl is-enabled -- "$unit" 2>/dev/null)" != generated ] || return 0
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
  server=
  case $1:$known in reload*:*=active*) suil_before_reload ;; esac
  systemctl --no-ask-password "$1" -- "$unit" </dev/null || suil_said
  # A unit without a reload was restarted.
  [ -z "$server" ] || [ "$(suil_property CanReload "$unit")" != yes ] || "suil_${server}_reloaded"
  case $1 in start|restart|reload-or-restart)
    if suil_fails_at_once; then
      echo "$unit was started and failed at once" >&2
      suil_said
    fi
  esac
}
