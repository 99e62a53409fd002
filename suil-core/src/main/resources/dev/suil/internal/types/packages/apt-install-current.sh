# Installs the arguments. The index is updated if it is older than `$age`, is missing, or the packages cannot be downloaded
# with it. That is asked only after a failure, because each call of apt takes half a second.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $age, $optional
if suil_is_old ''; then
  suil_update
elif ! suil_is_updated && suil_is_old "$age"; then
  suil_update || [ -n "$optional" ] || exit 1
elif ! suil_is_updated; then
  states=$(suil_states)
  ! first=$(suil_install "$@") || exit 0
  # shellcheck disable=SC2086,SC2154 # set earlier: $options, a list
  if [ -n "$(suil_holder)" ] || [ "$states" != "$(suil_states)" ] ||
    suil_apt install --allow-downgrades --download-only $options -- "$@" >/dev/null; then
    printf '%s\n' "$first"
    exit 1
  fi
  suil_update
fi
suil_install "$@"
