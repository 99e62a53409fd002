# Saves and restores a setting. The arguments are those of suil_set, without the value.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $saved, $stored, $now
save() {
  set +e
  suil_read "$1" "$2" "$3" '' '' >/dev/null
  if [ "$1" = boolean ]; then echo "${stored:-$now} $now"; else echo "$stored"; fi >"$saved"
}
restore() {
  read -r was running <"$saved"
  suil_set "$@" "$was"
  [ -n "$booting" ] || [ "${running:-$was}" = "$was" ] || setsebool "$2" "$running"
}
