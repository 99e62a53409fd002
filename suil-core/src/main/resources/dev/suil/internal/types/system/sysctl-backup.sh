# Saves and restores the kernel setting /proc/sys/$1.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
save() { [ ! -e "/proc/sys/$1" ] || cat "/proc/sys/$1" >"$saved"; }
# A container can read settings that it cannot write.
restore() { [ ! -e "$saved" ] || [ "$(cat "$saved")" = "$(cat "/proc/sys/$1")" ] || cat "$saved" >"/proc/sys/$1"; }
