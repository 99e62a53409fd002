# Saves and restores the kernel setting /proc/sys/$1.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
save() { [ ! -e "/proc/sys/$1" ] || cat "/proc/sys/$1" >"$saved"; }
restore() { [ ! -e "$saved" ] || cat "$saved" >"/proc/sys/$1"; }
