# Prints each repository that apt cannot fetch, with the reason. Needs apt-index.sh.
# shellcheck disable=SC2154 # set earlier: $fetch_log
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
suil_fetch
printf '%s\n' "${fetch_log:-}" | sed -n '/^Err:[0-9]* /{s///;N;s/\n */: /p;}' | grep . ||
  printf '%s\n' "${fetch_log:-}" | sed -n 's/^E: //p'
