# Decides whether systemd units work: for the read of a host, for operations, and for the watch. See UnitHealth.
# shellcheck shell=sh
suil_show() {
  set -- show --no-pager -p Id,LoadState,ActiveState,SubState,UnitFileState,Type,Result,Job,NRestarts,InvocationID \
    -p Restart,ExecMainStatus,SourcePath,TriggeredBy,ConsistsOf,Wants,Requires \
    -p ActiveEnterTimestamp,InactiveEnterTimestamp,InactiveExitTimestamp,StateChangeTimestamp -- "$@"
  # Older versions of systemctl print only whole seconds.
  { [ -n "${suil_since:-}" ] && TZ=UTC systemctl --timestamp=us "$@" 2>/dev/null; } || TZ=UTC systemctl "$@"
} </dev/null

# Prints the time that date finds with these options, as SECONDS.MICROSECONDS. Not every date can cut %N, or knows it.
suil_time() {
  suil_now=$(date "$@" +%s.%N) || return
  case ${suil_now#*.} in '' | *[!0-9]*) suil_now=${suil_now%.*}.0 ;; esac
  set -- "${suil_now%.*}" "${suil_now#*.}"
  while [ ${#2} -lt 9 ]; do set -- "$1" "0$2"; done
  printf '%s.%.6s\n' "$1" "$2"
}

# Prints a time in milliseconds; 0 for none. It is "now", @SECONDS.MICROSECONDS, or from suil_show, whose whole second is
# rounded up.
suil_millis() {
  case $1 in
    now) set -- "$(suil_time)" ;;
    @*) set -- "${1#@}" ;;
    *' UTC')
      set -- "${1% UTC}.999999"
      set -- "${1%%.*}" "${1#*.}"
      set -- "$(date -u -d "${1#* }" +%s 2>/dev/null).${2%.*}"
      ;;
  esac
  case $1 in [0-9]*.??????) set -- "${1%???}"; echo "${1%.*}${1#*.}" ;; *) echo 0 ;; esac
}

# Reads the properties of the next unit that suil_show has printed.
suil_next_unit() {
  id='' load='' active='' sub='' type='' result='' job='' restarts=0 invocation='' status=0 source='' triggers=''
  restart=no parts='' wanted='' started='' stopped='' launched='' changed=''
  while IFS= read -r line && [ -n "$line" ]; do
    value=${line#*=}
    case ${line%%=*} in
      Id) id=$value ;;
      LoadState) load=$value ;;
      ActiveState) active=$value ;;
      SubState) sub=$value ;;
      Type) type=$value ;;
      Result) result=$value ;;
      Restart) restart=$value ;;
      Job) job=${value#0} ;;
      NRestarts) restarts=$value ;;
      InvocationID) invocation=$value ;;
      ExecMainStatus) status=$value ;;
      SourcePath) source=$value ;;
      TriggeredBy) triggers=$value ;;
      ConsistsOf) parts=$value ;;
      Wants | Requires) wanted="$wanted $value" ;;
      ActiveEnterTimestamp) started=$value ;;
      InactiveEnterTimestamp) stopped=$value ;;
      InactiveExitTimestamp) launched=$value ;;
      StateChangeTimestamp) changed=$value ;;
    esac
  done
  # systemctl quotes a name with a backslash as a shell would.
  case $parts in *\"*)
    parts=$(printf '%s' "$parts" | sed 's/"//g; s/\\\\/\\/g') wanted=$(printf '%s' "$wanted" | sed 's/"//g; s/\\\\/\\/g')
  esac
  case $active in inactive | failed) changed=$stopped ;; activating) started=$launched ;; esac
  [ -n "$id" ]
}

# systemd calls an init script active even if it has no process. Many scripts start no daemon, so the script is asked.
suil_lacks_daemon() {
  case $source in */init.d/*) ;; *) return 1 ;; esac
  if grep -qsE '^[^#]*(status["'\'']?[[:space:]]*[)|]|init-d-script)' "$source"; then
    grep -qiE '^[^#]*(daemon|pid|pgrep)' "$source" || return 1
    SYSTEMCTL_SKIP_REDIRECT=true _SYSTEMCTL_SKIP_REDIRECT=true timeout 10 "$source" status </dev/null >/dev/null 2>&1
    case $? in 1 | 2 | 3) ;; *) return 1 ;; esac
  else
    grep -qsE '^[^#]*(start-stop-daemon|start_daemon|\$!)' "$source"
  fi
}

# Sets $last to the result of the unit's last job: stopped, started, failed, or nothing if there was none. Only the journal
# tells a unit that was stopped on purpose from one that ended by itself.
suil_last_job() {
  [ -z "${suil_since:-}" ] || journalctl -q --sync || :
  entry=$(journalctl -q -b -n 1 -o export _PID=1 UNIT="$id" JOB_RESULT=done JOB_RESULT=failed) || :
  case $entry in
    *JOB_TYPE=stop* | *' skipped'*) last=stopped ;;
    *JOB_RESULT=failed*) last=failed ;;
    *JOB_RESULT=*) last=started ;;
    *) last= ;;
  esac
  # systemd forgets the times of a unit to which no other refers.
  [ -n "${changed#n/a}" ] || changed=$(printf '%s\n' "$entry" | sed -n 's/^__REALTIME_TIMESTAMP=\(.*\)\(......\)$/@\1.\2/p')
} </dev/null 2>/dev/null

suil_runs_on_demand() {
  # shellcheck disable=SC2086 # a list of names
  [ "$type" = oneshot ] || { [ -n "$triggers" ] && systemctl -q is-active -- $triggers </dev/null; }
}

suil_inactive_health() {
  health=stopped
  [ "$load" = loaded ] && [ -n "$type" ] || return 0
  # The read of a host need not know why a plain service does not run.
  [ "$1${suil_since:-}$triggers" != self ] || [ "$type" = oneshot ] || return 0
  suil_last_job
  case $last:$status:$type in
    stopped:* | :*) ;;
    started:0:forking | started:0:notify*) if suil_runs_on_demand; then health=idle; else health=ended; fi ;;
    started:0:* | started:*:oneshot) if suil_runs_on_demand; then health=idle; else health=exited; fi ;;
    *) health=ended ;;
  esac
  # A part that systemd is to keep alive is a daemon, whatever its status.
  [ "$1:$health" != wanted:exited ] || [ "$restart" = no ] || health=ended
}

# A process that systemd has started after a crash may be about to crash too. Waits until it is three seconds old.
suil_stays_up() {
  # The number of looks ends the wait if the clock was set back.
  looks=15 old_enough=$(($(suil_millis "$started") + 3000))
  while [ "$(suil_millis now)" -lt "$old_enough" ] && [ $((looks -= 1)) -ge 0 ]; do
    sleep 0.2
    again=$(systemctl show -p InvocationID,ActiveState,SubState -- "$id")
    case $again in *=auto-restart* | *=failed* | *=inactive* | *=deactivating*) return 1 ;; *"ID=$invocation"*) ;; *) return 1 ;; esac
  done
} </dev/null

# Sets $health for the unit that suil_next_unit has read.
suil_health() {
  case $active:$sub:$result in
    *:auto-restart*:success) if [ "$1" = self ]; then health=failed; else health=idle; fi ;;
    *:auto-restart*) health=failed ;;
    failed:*) suil_last_job; if [ "$last" = stopped ]; then health=stopped; else health=failed; fi ;;
    activating:* | deactivating:*:success | deactivating:*:) health=starting ;;
    deactivating:*) health=failed ;;
    inactive:*) if [ -n "$job" ]; then health=starting; else suil_inactive_health "$1"; fi ;;
    *:exited:*) if suil_lacks_daemon; then health=ended; else health=idle; fi ;;
    *) if [ -n "$type" ]; then health=running; else health=idle; fi ;;
  esac
  case $health:$type:$restarts in
    starting:oneshot:*) health=idle ;;
    *:0) ;;
    running:* | starting:*) suil_stays_up || health=restarting changed=now ;;
  esac
}

# Prints the line of the unit that suil_next_unit has read, in the role $1, and those of the units that it consists of.
suil_judge_unit() {
  suil_health "$1"
  printf '%s\n' "unit|$owner|$1|$id|$health|$invocation|$started|$changed"
  [ -n "$parts" ] || return 0
  # shellcheck disable=SC2086 # a list of names
  suil_show $parts | (
    above="$above $id" pulled=$wanted
    [ "$1" != other ] || pulled=
    while suil_next_unit; do
      case "$above " in *" $id "*) continue ;; esac
      case "$pulled " in *" $id "*) suil_judge_unit wanted ;; *) suil_judge_unit other ;; esac
    done
  )
}

# Reads the output of suil_show for the units in the arguments. Prints a line for each unit and for each of its parts:
#   unit|ARGUMENT|ROLE|NAME|HEALTH|INVOCATION|TIME OF START|TIME OF LAST CHANGE
# The role is "self", "wanted" for a part that starts with the unit, or "other".
suil_judge_shown() (
  above=
  for owner; do
    ! suil_next_unit || suil_judge_unit self
  done
)
suil_judge() { suil_show "$@" | suil_judge_shown "$@"; }

# Clears the start limit of the unit $1 and of the parts that start or restart with it. $2 may have the judge's lines.
suil_allow_start() {
  printf '%s\n' "${2:-$(suil_judge "$1")}" | while IFS='|' read -r _ _ role name health _; do
    case $role:$health in other:failed | other:restarting) ;; *) systemctl reset-failed -- "$name" </dev/null || : ;; esac
  done
} 2>/dev/null
