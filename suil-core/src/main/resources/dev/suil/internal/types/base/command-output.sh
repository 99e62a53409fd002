# `suil_output WORD...` runs a command for at most $suil_seconds. It prints its output and then its exit status, at most
# $suil_longest bytes in all, and a line with the random $suil_end. The first line says what that is.
# shellcheck shell=sh
# An old BusyBox takes other arguments, and every command would seem to fail.
suil_limit=timeout
timeout 1 true 2>/dev/null || suil_limit=
# shellcheck disable=SC2154 # set earlier: $suil_end
echo "$suil_end"
suil_output() {
  # shellcheck disable=SC2154 # set earlier: $suil_longest
  { ${suil_limit:+timeout $suil_seconds} "$@" </dev/null 2>/dev/null; printf '\n%s' "$?"; } | head -c "$suil_longest"
  printf '\n%s\n' "$suil_end"
}
