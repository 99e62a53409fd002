# `suil_output WORD...` runs a command for at most $suil_seconds. It prints a line with the random $suil_end, then the
# output, and then the exit status.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $suil_end
suil_mark() { printf '\n%s\n' "$suil_end"; }
# shellcheck disable=SC2154 # set earlier: $suil_seconds
suil_limited() {
  timeout "$suil_seconds" "$@"
  suil_status=$?
  # An old BusyBox takes other arguments, and looks for a program with the name of the number.
  [ $suil_status != 127 ] || timeout "$suil_seconds" true || { "$@"; suil_status=$?; }
} </dev/null 2>/dev/null
suil_output() {
  suil_mark
  # A background job gets its own pipe, or it could write into the output of the next command.
  case "$* " in
    *[!\&\<\>\\]\&[!\&]*) { suil_status=$({ { suil_limited "$@" 3>&- 4>&-; echo "$suil_status" >&3; } | cat >&4; } 3>&1); } 4>&1 ;;
    *) suil_limited "$@" ;;
  esac
  printf '\n%s' "$suil_status"
}
