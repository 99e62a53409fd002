# Saves and restores the host name in the kernel.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
save() { uname -n >"$saved"; }
restore() {
  hostname "$(cat "$saved")" 2>/dev/null || cat "$saved" >/proc/sys/kernel/hostname || left 'the name of the host'
}
