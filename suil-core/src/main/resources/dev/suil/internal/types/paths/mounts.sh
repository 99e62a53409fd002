# `suil_mounted FIELD PATH BOUND TYPE` prints the type and options of a mount, and whether it shows the folder BOUND.
# shellcheck shell=sh
suil_mounted() {
  type=- options=-
  while read -r _ at is has _; do
    [ "$at" != "$1" ] || { type=$is; options=$has; }
  done </proc/self/mounts
  bound=yes
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it
  [ -z "$3" ] || [ "$type" = - ] || [ "$3" -ef "$2" ] || bound=no
  [ "$4" != swap ] || [ ! -e /proc/swaps ] || while read -r file _; do
    # shellcheck disable=SC3013 # dash, bash and BusyBox have it
    [ ! "$file" -ef "$2" ] || type=swap
  done </proc/swaps
  printf '%s %s %s\n' "$type" "$options" "$bound"
}
