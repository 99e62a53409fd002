# The functions of the shell that runs an apply. Operations follow on the same standard input, each as assignments and a
# call of run. The shell reads ahead, so no child process may read from this input. The functions of StateFolder and
# HostPrograms come before this script. ApplyChannel sets these variables:
#   frame_mark     starts the lines for suil
#   output_limit   how many bytes of an output are sent
#   holder         who applies
# shellcheck shell=sh
# shellcheck disable=SC2154 # ApplyChannel and Request set the variables
# shellcheck disable=SC2016 # other shells expand the scripts in single quotes
umask 022
cd /
failed=
fed=
confirm_seconds=
undo=
saves=0
saved_for=
unsaved=
flushed=
nl='
'
end="suil: end of output $$"
has() { command -v "$1" >/dev/null 2>&1; }
folder() { [ -d "$1" ] || mkdir -p "$1"; }

# Sends a line to suil. If the connection is closed, the shell ends, so that nothing more is changed.
say() { printf '\n%s %s\n' "$frame_mark" "$*" || exit 1; }

# Whether this shell belongs to a service that an operation may stop. sshd leaves its sessions running when it stops.
in_service() {
  while IFS= read -r line; do
    case $line in
      */ssh.service | */sshd.service | */ssh@*.service | */sshd@*.service) ;;
      0::*.service | *:name=systemd:*.service) return 0 ;;
    esac
  done </proc/self/cgroup
  return 1
}

# logind may be configured to kill all processes of a lost connection. Then this shell moves out of their control group.
# It also does so if a service started it.
leave_session() {
  in_service ||
    [ "$(busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager KillUserProcesses)" = 'b true' ] ||
    return 0
  busctl call org.freedesktop.systemd1 /org/freedesktop/systemd1 org.freedesktop.systemd1.Manager \
    StartTransientUnit 'ssa(sv)a(sa(sv))' "suil-$$.scope" fail 1 PIDs au 1 "$$" 0 || return 0
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    ! grep -q "suil-$$.scope" /proc/self/cgroup || return 0
    sleep 0.1
  done
}
! has busctl || leave_session </dev/null >/dev/null 2>&1

# sshd notices a lost connection only when it sends something. Without this, a shell that waits for its next command
# would keep the lock for hours. An empty line on standard error does not disturb any output.
( while sleep 10 2>/dev/null && kill -0 "$$" 2>/dev/null; do echo >&2; done ) </dev/null >/dev/null &
pulse=$!
# If nothing will undo an apply whose connection is lost, its copies are of no more use.
trap 'kill "$pulse"; [ "$confirm_seconds" != 0 ] || [ -z "$undo" ] || confirm' EXIT

# A descriptor of this shell holds the lock, so the lock always ends with the shell. Child processes do not inherit it.
lock() {
  has base64 || { say broken "there is no base64 on the node"; exit 1; }
  has flock || { say broken "there is no flock on the node"; exit 1; }
  reason=$( { ( umask 077; folder "$locks" ) && : >>"$locks/lock"; } 2>&1 ) || { say broken "$reason"; exit 1; }
  exec 9>>"$locks/lock"
  flock -n 9 || { say held "$(head -c 1000 "$locks/lock")"; exit 1; }
  printf '%s\n' "$holder" >"$locks/lock" || { say broken "cannot write $locks/lock"; exit 1; }
  suil_check_chown "$locks" 9>&-
  [ -e "$locks/reboot" ] || remove_pending -e '/reboot$' </dev/null 9>&-
  confirm >/dev/null
  [ ! -e "$state/rejected" ] || rm -rf "$state/rejected"
  say ready
}

# Prepares this host to undo the apply until it is confirmed. After $confirm_seconds without a sign of life from suil,
# the host undoes it by itself, unless that is 0. The script $undo_script saves and undoes changes; its folder is created
# before the first change.
protect() {
  undo=$(umask 077; folder "$state" && mktemp -d "$state/undo.XXXXXX") &&
    printf '%s' "$undo_script" | cat >"$undo/undo.sh" &&
    (become /bin/sh "$undo/undo.sh" begin "$$" "$confirm_seconds" </dev/null >/dev/null 9>&-) &&
    return
  /bin/sh "$undo/undo.sh" forget </dev/null >/dev/null 9>&-
  rm -rf "$undo"
  undo=
}

# Saves what $op_saves lists, which the operation is about to change. On a full disk the operation still runs: it may
# free space.
save() {
  [ -n "$undo" ] || protect
  [ -n "$undo" ] || { unsaved=$unsaved$op_saves$nl; return 0; }
  [ -z "$unsaved" ] || printf '%s' "$unsaved" | sed '
    /^not_again$/d; /^stays$/d; /^secret$/d; /^entry /d; /^trigger /d; /^listen /d; /^allow_start /d
    s/^original //; s/^attributes //; s/^scripted \(.*\) [0-9a-f]\{64\} .*/\1/
    s/$/: there was no room for a copy/' >>"$undo/others"
  unsaved=
  saves=$((saves + 1)) saved_for=${entries:-none}
  if [ "$op_kind" = handler ] && [ "$confirm_seconds" != 0 ]; then
    printf '%s' "$op_script" >"$undo/$saves.handler"
    printf '%s' "$op_input" >"$undo/$saves.input"
    printf '%s' "$op_user" >"$undo/$saves.user"
    printf '%s\n' "$op_completes" >"$undo/$saves.pays"
  fi
  printf '%s\n' "$op_saves" | suil_no_gnu=${suil_no_gnu:-} /bin/sh "$undo/undo.sh" save "$saves" "$op_kind" >/dev/null 9>&-
} 2>/dev/null

# Whether the last save was for the change that this operation is a part of, and has made the file $1.
has_saved() { [ -n "$undo" ] && [ "$saved_for" = "${entries:-none}" ] && [ -e "$undo/$saves.$1" ]; }

# Finds out how far a shortcut has come that ended with the status $1, and notes the rest in the journal. Sets $report
# for suil, and $finished_entries. See Shortcut for the status, and GroupReports for the file.
shortcut_failed() {
  finished='' rest=''
  { read -r finished; read -r rest; } <"$locks/progress"
  if [ -z "$finished" ]; then rest=unknown
  elif [ -n "$rest" ]; then rest=failed
  elif [ "$1" -ge 128 ] || [ "$1" = 124 ]; then rest=unknown
  elif [ "$1" = 75 ]; then rest=declined
  else rest=failed
  fi
  # shellcheck disable=SC2086 # a list of numbers
  set -- $entries
  # A failure after the last report belongs to the last entry.
  [ "${finished:=0}" -lt $# ] || finished=$(($# - 1))
  report=" $finished $rest"
  shift "$finished"
  finished_entries=" ${entries%"$*"}"
  case $rest in
    failed) add_to_journal "planned $*${nl}failed $1" ;;
    declined) add_to_journal "planned $*" ;;
  esac
} 2>/dev/null

# Notes the status $1 of an operation, in the journal and for the undo.
ended() {
  report='' finished_entries=''
  if [ -z "$entries" ]; then :
  elif [ "$1" != 0 ] && [ "$op_kind" = shortcut ]; then shortcut_failed "$1"
  elif [ "$1" != 0 ]; then add_to_journal "failed $entries"
  elif [ "$last" = true ]; then add_to_journal "done $entries"
  fi
  if has_saved paths || has_saved listens; then
    suil_no_gnu=${suil_no_gnu:-} /bin/sh "$undo/undo.sh" ended "$saves" "$1" "$finished_entries" </dev/null 9>&-
  fi
  [ -n "$entries" ] || saved_for=
}

# Puts the changes on the disk while suil logs in again. A disk reports an error only once, so confirm gets the result.
flush_ahead() {
  busy
  flushed=$(suil_flush_all </dev/null 9>&- && echo yes)
  idle
}
flush() {
  case $flushed in
    '') suil_flush_all </dev/null 9>&- ;;
    yes) ;;
    *) printf '%s\n' "$flushed"; return 1 ;;
  esac
}

# Deletes what was saved to undo an apply. A new login has worked, so the next apply can log in too. The changes
# reach the disk first.
confirm() {
  set -- "$state"/undo.??????
  busy
  [ -z "$unsaved" ] && [ ! -e "$1" ] || flush || { idle; return 1; }
  for folder; do
    [ ! -e "$folder/undo.sh" ] || /bin/sh "$folder/undo.sh" forget </dev/null >/dev/null 2>&1 9>&-
    # A power failure can leave an empty script and an empty unit.
    [ ! -e "$folder" ] || rm -rf "$folder" "$units/suil-undo.service" "$units/sysinit.target.wants/suil-undo.service"
  done
  [ ! -e "$state/undone" ] || rm -f "$state/undone"
}
confirmed() {
  reason=$(confirm) || { say broken "$reason"; return 0; }
  undo='' unsaved=''
  say kept
}

# Signals for the process that waits for the confirmation. An empty file "idle" means that an operation is running, an
# empty file "silent" is a sign of life from suil. A file can be emptied even if the disk is full.
busy() { [ -z "$undo" ] || true >"$undo/idle"; } 2>/dev/null
idle() { [ -z "$undo" ] || echo yes >"$undo/idle"; } 2>/dev/null
alive() { [ -z "$undo" ] || true >"$undo/silent"; } 2>/dev/null

# Runs a function that writes the state, and reports the result to suil. Waiting for the disk must not start the undo.
keep() {
  busy
  if reason=$("$@" 2>&1 </dev/null 9>&-); then idle; say kept; else idle; say broken "$reason"; fi
}

# Adds the entry $1 to the log of applies, and the line $2, if not empty, to the system's log. $2 is given when the apply
# ends, so its state and the end of its undo are then put on the disk.
log() {
  [ -z "$2" ] || ! has logger || logger -t suil "$2" >/dev/null 2>&1
  add_to_log "$1" && { [ -z "$2" ] || suil_flush "$state" "${units%/systemd/system}"; }
}

# Marks the handlers in $op_notifies as pending. This happens before the change that needs them.
owe() {
  [ -z "$op_notifies" ] || add_pending "$op_notifies" ||
    { printf 'cannot save the pending handlers of this change in %s/owed\n' "$state"; return 1; }
}

record_trigger() {
  [ -z "$op_trigger" ] || store_trigger "$op_trigger" ||
    { printf 'it succeeded, but runs again next time: cannot write %s/triggers\n' "$state"; return 1; }
}

# Sends signal $1 to all processes of session $2, in all process groups. Each gets it once: a second one would end a
# script while it cleans up.
end_session='end_session() {
  kill "-$1" "-$2" $(sed -n "/) [A-Za-z] [0-9]* $2 $2 /d; s/^\([0-9]*\) (.*) [A-Za-z] [0-9]* [0-9]* $2 .*/\1/p" /proc/[0-9]*/stat)
}'
eval "$end_session"

# Replaces this shell with a command that signals can end. The shells around it ignore these signals.
become() {
  trap - HUP INT TERM
  exec "$@"
}

until_late='sleep "$1"'
patience=$until_late

# Runs a command as $op_user, for at most $op_limit seconds. It has its own session, so that all its processes can be ended.
bounded() {
  if [ -z "$op_user" ]; then
    set -- /bin/sh -c "$1"
  elif has runuser; then
    set -- runuser -s /bin/sh --session-command "$1" "$op_user"
  else
    set -- su -s /bin/sh -c "$1" "$op_user"
  fi
  if has setsid; then
    # Some shells connect a background command to /dev/null after <&0. So the input uses descriptor 8.
    { become setsid "$@" <&8 8<&- 2>&3 3>&- &
      main=$!
      setsid /bin/sh -c 'eval "$3"; end_session TERM "$2"; sleep 10; end_session KILL "$2"' \
        watch "$op_limit" "$main" "$end_session$nl$patience" "$locks/input" </dev/null >/dev/null 2>&1 8<&- 3>&- &
      watch=$!
      wait "$main"
      status=$?
      # Kill the group and the process, which may not have its own group yet. Messages about this are dropped.
      kill -KILL "-$watch" "$watch"
      wait "$watch"
      [ "$status" -lt 128 ] || end_session KILL "$main"
    } 8<&0 3>&2 2>/dev/null
    return "$status"
  fi
  if [ -z "$fed" ] && has timeout; then set -- timeout "$op_limit" "$@"; fi
  ( become "$@" )
}

# Passes on the output of an operation up to the line $end: the last $output_limit bytes and a newline. Without it, a
# lost connection would end a program like apt halfway with SIGPIPE, and a connection that hangs would block it when its
# buffers are full. A daemon may keep the output open. What it prints later is read and dropped.
relay() {
  # shellcheck disable=SC3045 # dash, bash and BusyBox have it
  ulimit -v 131072   # for a line without end
  { sed -n "/^$end\$/q;p" || echo; } | tail -c "$output_limit" >&4
  # This needs its own shell: bash crashes on 8<&0 in a pipeline while it reads its commands from standard input.
  /bin/sh -c 'exec 8<&0; cat <&8 8<&- &' >/dev/null 2>&1 4>&-
}

# Runs the script $whole. An operation that fills a folder lists its files in $wrote. See OwnFiles.
listing() {
  if [ -z "$wrote" ]; then bounded "$whole"; else bounded "suil_lists=yes$nl$whole" 7>"$wrote"; fi
}

# Succeeds if $op_user can print the file $1, whose digest is $3. $2 is its path as a shell word. A test would not do,
# because the user controls its result. 76 is PathScript.OUTDATED.
user_has() {
  printed=$(bounded "cat $2 2>/dev/null" </dev/null | sha256sum)
  [ "${printed%% *}" != "$3" ] || return 0
  if [ -e "$1" ] && ! bounded "test -r $2" </dev/null; then
    printf '%s\n' "$op_user cannot read $1: give this user access, or remove 'as'"
    return 1
  fi
  printf '%s\n' "$1 has changed since it was read"
  return 76
}

perform() {
  eval "$op_edits:" || return
  whole="${suil_prelude}set -e
umask 022
$op_script"
  if [ "$op_kind" = shortcut ]; then
    export suil_progress="$locks/progress" suil_journal="$state/journal"
    whole="suil_entries='$entries '$nl$whole"
  fi
  wrote=
  ! has_saved wrote || wrote=$undo/$saves.wrote
  if [ -n "$fed" ]; then
    perform_fed
  elif [ -n "$op_input" ]; then
    printf '%s' "$op_input" 2>/dev/null | base64 -d | listing
  else
    listing </dev/null
  fi
}

# Runs one operation. Request sets these variables:
#   op_number, op_kind, op_script
#   op_input       its input, in base64
#   op_limit       its time limit, in seconds
#   op_user        its user, or empty
#   op_notifies    the handlers that it makes pending
#   op_completes   the handlers that it completes
#   op_trigger     what to record if it succeeds
#   op_saves       what to save before it
#   op_labels      the paths to label
#   op_edits       the calls of user_has that must succeed before it, each followed by &&
#   entries        the entries of the journal that it works on
#   sent           the lines that open these entries, if it is their first operation
#   last           "true" if it is their last operation
run() {
  if [ -n "$failed" ] && [ "$op_kind" != handler ]; then
    say skipped "$op_number"
    return
  fi
  say started "$op_number"
  flushed=
  # When the connection ends, this shell may get these signals. It must still record how the operation ends.
  trap '' HUP INT TERM
  busy
  alive
  [ -z "$sent" ] || add_to_journal "$sent"
  [ -z "$confirm_seconds" ] || [ -z "$op_saves" ] || save
  [ "$op_kind" != shortcut ] || echo 0 2>/dev/null >"$locks/progress"
  [ -z "$fed" ] || exec 5<&0 6>&1
  { op_status=$(
      { { [ -z "$fed" ] || exec 7>&3
          { owe && suil_labelled perform && record_trigger; } 2>&1 </dev/null 3>&- 4>&-
          printf '%s' "$?" >&3
          printf '\n%s\n\n' "$end"
        } | relay 3>&- 5<&- 6>&-
      } 3>&1 9>&-
    )
  } 4>&1
  if [ -n "$fed" ]; then
    exec 5<&- 6>&-
    # Input that is left unread must never be taken for commands.
    case $op_status in '<>'*) op_status=${op_status#??} ;; '<'*) exit 1 ;; esac
  fi
  [ -n "$op_status" ] || exit 1
  ended "$op_status"
  if [ "$op_status" -ne 0 ]; then
    [ "$op_kind" = optional ] || failed=1
  elif [ -n "$op_completes" ]; then
    remove_pending -xF -e "$op_completes" </dev/null 9>&-
  fi
  trap - HUP INT TERM
  idle
  printf '%s %s\n' "$frame_mark" "ended $op_number $op_status$report" || exit 1
}
