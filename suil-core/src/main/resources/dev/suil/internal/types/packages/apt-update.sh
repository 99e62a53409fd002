# Updates the index at most once per apply, unless apt's sources files have changed since the update.
# shellcheck shell=sh
suil_is_updated() {
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it
  [ /run/suil/apt-renewed -nt /run/suil/lock ] &&
    [ -z "$(find /etc/apt/sources.list* -newer /run/suil/apt-renewed)" ]
}
suil_update() {
  suil_apt update
  [ ! -d /run/suil ] || : >/run/suil/apt-renewed
}
