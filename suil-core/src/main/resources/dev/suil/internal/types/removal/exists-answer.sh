# `suil_exists WORD...` runs a command, and prints its status and the start of its errors in one line.
# shellcheck shell=sh
suil_exists() {
  status=0
  errors=$("$@" 2>&1 </dev/null >/dev/null) || status=$?
  printf '%s %.2000s' "$status" "$errors" | tr '\n' ' '
  echo
}
