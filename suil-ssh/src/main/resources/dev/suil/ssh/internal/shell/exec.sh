# More functions for the shell of apply.sh: they run the script $op_script of 'suil exec', and pass on its output
# as it comes. See StreamedCommand.
# shellcheck shell=sh disable=SC2154,SC2016

tell() { printf '\001%s %s\n' "$frame_mark" "$*"; }

# A lost connection must not end the command with SIGPIPE, and a daemon may keep the output open. See relay.
pass_on() { /bin/sh -c 'exec 8<&0; { cat || exec cat >/dev/null; } <&8 8<&- &' 4>&- 5<&- 6>&-; }

# Output that goes to a stream or a file is the purpose of the command, which ends when its reader has gone.
pass_output() {
  if [ "$errors" = 1 ]; then pass_on; else /bin/sh -c 'exec 8<&0; cat <&8 8<&- &' 4>&- 5<&- 6>&-; fi
}

piece() { dd iflag=fullblock bs="$1" count=1; }

# Prints the input. suil sends the session of the command, then pieces with their lengths, then 'end'.
forward() {
  read -r session || return
  echo go
  while read -r length; do
    [ "$length" != end ] || return
    piece "$length" | { cat || cat >/dev/null; }
  done
  # The command must not take a part for the whole. All its processes halt first, so that none sees another one end.
  kill -0 "$session" || return
  end_session STOP "$session"
  end_session KILL "$session"
}

# Runs the script $1. Its standard error goes to the descriptor $errors, which is 1 or 4.
finish() {
  bounded "$1" 2>&"$errors" 4>&- 5<&- 6>&-
  tell ended "$?"
  tell ended >&4
}

without_input() { finish "$op_script" </dev/null; }

# For a script that is too long for an argument.
from_input() { printf '%s' "$op_script" | finish 'eval "$(cat)"'; }

with_input() {
  if has setsid && piece 1 </dev/null; then forward <&5 4>&- 6>&- | finish "$op_script"; else tell unable; fi
}

# Calls the function $1, and ends the shell: input that is left unread must never be taken for commands.
run_command() {
  exec 5<&0 6>&2 2>/dev/null 7>&1
  kill "$pulse"
  trap - EXIT
  trap '' HUP INT TERM
  { { exec 7>&-; tell begin; tell begin >&4; "$1"; } | pass_output >&7 7>&-; } 4>&1 | pass_on >&6 7>&-
  trap - HUP INT TERM
  cat >/dev/null
  exit
}
