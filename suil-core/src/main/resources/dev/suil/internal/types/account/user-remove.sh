# Removes the user $name, and sets $entry to its ID and home.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name
entry=$(awk -F : -v name="$name" '$1 == name { print $3 ":" $6; exit }' /etc/passwd)
[ -n "$entry" ] || exit 0
userdel -- "$name"
