# `suil_points PATH` prints the mount points at or below a path.
# shellcheck shell=sh
suil_points() {
  while read -r _ at _; do
    case $at in "$1"|"$1"/*) printf 'at %s\n' "$at";; esac
  done </proc/self/mounts
  echo end
}
