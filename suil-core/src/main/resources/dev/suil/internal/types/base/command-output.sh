# `suil_output WORD...` runs a command for at most $suil_seconds, and prints at most $suil_longest bytes. Prints the
# exit status after the output, in the same base64 stream.
# shellcheck shell=sh
suil_limit=$(command -v timeout) && { timeout 1 true 2>/dev/null || suil_limit=; }
suil_output() {
  # shellcheck disable=SC2154 # set earlier: $suil_longest
  { ${suil_limit:+timeout $suil_seconds} "$@" </dev/null 2>/dev/null; printf '\n%s' "$?"; } |
    { head -c "$suil_longest"; cat >/dev/null; } | base64 | tr -d '\n'
  echo
}
