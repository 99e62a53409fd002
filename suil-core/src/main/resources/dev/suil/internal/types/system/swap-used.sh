# `suil_used` succeeds if $path is in use as swap space.
# shellcheck shell=sh
suil_used() {
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it
  # shellcheck disable=SC2154 # set earlier: $path
  while read -r file _; do [ ! "$file" -ef "$path" ] || return 0; done </proc/swaps
  return 1
}
