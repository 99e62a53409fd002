# Saves and restores the rules in the kernel, which may differ from those in the files.
# shellcheck disable=SC2154 # undo.sh sets the variables
# shellcheck shell=sh
save() { nft list table inet suil >"$saved" || :; }
restore() {
  command -v nft >/dev/null || return 0
  { printf '%s table inet suil\n' add delete; cat "$saved"; } | nft -f - || left 'the firewall'
}
