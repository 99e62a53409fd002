# Runs systemctl for $unit. Needs unit-states.sh, unit-judge.sh and unit-watch.sh. See SystemdScripts.
# shellcheck disable=SC2154,SC2034,SC2030,SC2031
# shellcheck shell=sh
# Only lines from now on can explain a failure.
suil_since=$(suil_time)
# Fails with the log of the units that have crashed, or else of $unit.
suil_said() {
  : "${crashed:=$(suil_watch 0 "$unit")}"
  printf '%s\n' "${crashed:-- $unit}" | while read -r _ part; do suil_reason "$part"; done
  # systemd has logged the bad lines when it read the unit.
  [ "$(suil_property LoadState "$unit")" != bad-setting ] || systemd-analyze verify -- "$unit" 2>&1 </dev/null | grep -F "$unit" || :
  # It did not run before, and would be started again and again.
  case ${verb:-}:${known:-} in
    *=active*) ;;
    start:*) systemctl --no-ask-password stop -- "$unit" 2>/dev/null </dev/null || : ;;
  esac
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
  crashed=$(suil_daemons=$unit; suil_watch 0 "$unit")
  if [ -n "$crashed" ]; then
    echo "$unit ended when it was reloaded" >&2
    suil_said
  fi
}
suil_quadlet_errors() {
  generator=/usr/lib/systemd/system-generators/podman-system-generator
  [ -x "$generator" ] && [ "$(suil_property LoadState "$unit")" = not-found ] || return 0
  "$generator" --dryrun 2>&1 >/dev/null | grep -v 'Loading source' >&2 || :
}
# Sets $action to the verb that does $1 to the unit as it is now, and prepares the unit for it.
suil_prepare_start() {
  judged=$(suil_since=; suil_judge "$unit") action=$1
  if ! printf '%s\n' "$judged" | grep -q '|running|'; then
    # systemd calls an init script or a wrapper active although its daemon is gone.
    if printf '%s\n' "$judged" | grep -qE '\|(self|wanted)\|[^|]*\|(failed|ended|restarting)\|'; then action=restart; fi
  fi
  case $action:$known in
    reload*=active*) unstarted='other|wanted'; systemctl reset-failed -- "$unit" 2>/dev/null || : ;;
    *) unstarted=other; suil_allow_start "$unit" "$judged" ;;
  esac
  suil_excused=$(printf '%s\n' "$judged" | grep -E "\|($unstarted)\|[^|]*\|(failed|ended|restarting)\|" | cut -d '|' -f 4 | tr '\n' ' ')
}
# systemctl waits neither for the parts of a unit, nor for the first steps of a simple service.
suil_check_start() {
  case $judged in *'|wanted|'* | *'|other|'*)
    while suil_judge "$unit" | grep -qE '\|(wanted|other)\|[^|]*\|starting\|'; do sleep 0.1; done
  esac
  [ "$1" != start ] || suil_daemons=$unit
  case $known in *Type=simple* | *Type=exec* | *=not-found*) age=200 ;; *) age=0 ;; esac
  crashed=$(suil_watch "$age" "$unit")
  if [ -n "$crashed" ]; then
    printf '%s was started and failed at once\n' "${crashed##* }" >&2
    suil_said
  fi
}
# The mask takes the place of a link of that name. It may replace an alias of a package's unit, such as one from a preset.
# Any other link may be the only way to its unit, and unmasking would not bring it back.
suil_prepare_mask() {
  link=/etc/systemd/system/$unit
  [ -L "$link" ] || return 0
  case $(readlink -f "$link" || readlink "$link") in
    /dev/null | /usr/lib/systemd/* | /lib/systemd/*) force=--force ;;
    *)
      echo "cannot mask $unit: the mask would destroy the link $link to $(readlink "$link"); use 'running: no' instead, or remove the link first" >&2
      exit 1
      ;;
  esac
}
suil_unit() {
  known=$(systemctl show -p NeedDaemonReload,LoadState,UnitFileState,ActiveState,ControlGroup,TriggeredBy,Type,SourcePath -- "$unit") || :
  # suil has reloaded systemd for its own changes. These are for files that were changed by hand.
  case $1:$known in *NeedDaemonReload=yes*) systemctl daemon-reload ;; *mask:*) ;;
    *=not-found*) systemctl daemon-reload; suil_quadlet_errors ;;
  esac
  [ "$1" != enable ] || case $(systemctl is-enabled -- "$unit" 2>/dev/null) in
    # A generator decides if its unit starts at boot.
    generated) return 0 ;;
    # A package or the end of a mask has enabled it. systemctl prints each link that it adds, but reloads systemd even without one.
    enabled) ! added=$(systemctl --no-ask-password --no-reload enable -- "$unit" </dev/null 2>&1) || printf %s "$added" | grep . >&2 || return 0 ;;
  esac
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
  server='' action=$1
  case $1 in *start) suil_prepare_start "$1" ;; esac
  # An init script can report success although it has not stopped its daemon, which then keeps the old settings.
  case $action:$known in restart:*SourcePath=*/init.d/*) suil_pause "$unit" || :; suil_end_orphans "$unit" ;; esac
  case $action:$known in reload*:*=active*) suil_before_reload ;; esac
  force=''
  [ "$action" != mask ] || suil_prepare_mask
  systemctl --no-ask-password ${force:+"$force"} "$action" -- "$unit" </dev/null || suil_said
  # A unit without a reload was restarted.
  [ -z "$server" ] || [ "$(suil_property CanReload "$unit")" != yes ] || "suil_${server}_reloaded"
  case $1 in *start) suil_check_start "$1" ;; esac
}
