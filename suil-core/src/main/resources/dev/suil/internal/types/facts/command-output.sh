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
  return $suil_status
} 2>/dev/null 3>&- 4>&-
suil_output() {
  suil_mark
  # A background job gets its own pipe, or it could write into the output of the next command. That costs five processes.
  case "$* ${suil_with_login:-} " in
    *[!\&\<\>\\]\&[!\&]*)
      { suil_status=$({ { suil_limited "$@" </dev/null; echo "$?" >&3; } | suil_limited cat >&4; } 3>&1) || suil_status=124; } 4>&1 ;;
    *) suil_limited "$@" </dev/null ;;
  esac
  printf '\n%s' "$suil_status"
}
# Passes on $2 bytes of the output of $1 commands. A job that one of their programs starts can keep it open.
suil_collect() {
  suil_seconds=$((suil_seconds * $1 + 3))
  suil_limited head -c "$2"
  case $suil_status in 124 | 143) echo ' still open' ;; *) suil_mark ;; esac
}
