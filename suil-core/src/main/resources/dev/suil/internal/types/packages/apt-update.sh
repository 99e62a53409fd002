# Updates the index at most once per apply, unless apt's sources files have changed since the update.
# shellcheck shell=sh
suil_is_updated() {
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it
  [ /run/suil/apt-renewed -nt /run/suil/lock ] &&
    [ -z "$(find /etc/apt/sources.list* -newer /run/suil/apt-renewed)" ]
}
suil_update() {
  suil_apt update || {
    # shellcheck disable=SC2154 # set earlier: $log
    ! key=$(grep -E '^[WE]: .*(NO_PUBKEY|EXPKEYSIG|REVKEYSIG|Missing key)' "$log") ||
      echo "$key; if the vendor has replaced its key, verify the new key and set 'key_checksum' of the 'repository' to its digest"
    ! other=$(grep -m 1 "^E: .* changed its '" "$log") ||
      echo "$other; if the vendor has announced that, run 'apt-get update --allow-releaseinfo-change' on the host once"
    return 1
  }
  [ ! -d /run/suil ] || : >/run/suil/apt-renewed
}
