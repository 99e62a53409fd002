# Saves and restores what Debian's update-alternatives selects for $1. Those of RPM systems cannot print it.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
save() {
  update-alternatives --get-selections | awk -v name="$1" '$1 == name' >"$saved"
  [ -s "$saved" ]
}
restore() { update-alternatives --set-selections <"$saved"; }
