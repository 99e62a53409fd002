# Succeeds if nothing is mounted at $path, and the folder has entries. $field is the path as the kernel prints it.
# shellcheck disable=SC2154 # the caller sets both
# shellcheck shell=sh
suil_hides() {
  while read -r _ at _; do [ "$at" != "$field" ] || return 1; done </proc/self/mounts
  for entry in "$path"/* "$path"/.[!.]* "$path"/..?*; do
    if [ -e "$entry" ] || [ -L "$entry" ]; then return 0; fi
  done
  return 1
}
