# Never runs. It stands for apt-install-current.sh in the digests of saved plans: see AptScripts.digested.
# shellcheck shell=sh
# shellcheck disable=SC2086
if suil_is_old '' || ! suil_is_updated && {
  # shellcheck disable=SC2154 # set earlier: $age
  suil_is_old "$age" ||
    ! suil_apt install --allow-downgrades --download-only $options -- "$@" >/dev/null
}; then
  suil_update
fi
suil_install "$@"
