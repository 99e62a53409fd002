# Applies $verb to $unit. Needs unit-control.sh. See SystemdScripts.
# shellcheck disable=SC2154
# shellcheck shell=sh
# If another unit names the alias, systemd has a stopped unit of that name. It merges the two, and can lose the process.
suil_gains_known_alias() {
  for name in $(systemctl cat -- "$unit" 2>/dev/null | sed -n 's/^[[:space:]]*Alias[[:space:]]*=//p'); do
    ! systemctl list-units --all --full --no-legend -- "$name" | grep -q ' not-found ' || return 0
  done
  return 1
}
suil_enable_stopped() {
  # Its sockets would start it too early.
  sockets=$(suil_running TriggeredBy) bound=$(suil_running BoundBy) status=0
  # shellcheck disable=SC2086 # a list of names
  suil_pause $sockets "$unit"
  (suil_unit enable) || status=1
  for other in $sockets; do systemctl --no-ask-password start -- "$other" </dev/null || status=1; done
  suil_unit start
  for other in $bound; do systemctl --no-ask-password start -- "$other" </dev/null || status=1; done
  return $status
}
case $verb in stop|disable)
  [ "$(systemctl show -p LoadState -- "$unit")" != LoadState=not-found ] || exit 0
esac
case $verb in enable|disable)
  name=$(systemctl show -p Id -- "$unit")
  unit=${name#Id=}
esac
if [ "$verb" = enable ] && suil_gains_known_alias && systemctl -q is-active -- "$unit"; then
  suil_enable_stopped
else
  suil_unit "$verb"
fi
if [ "$verb" = disable ] && [ "$(systemctl is-enabled -- "$unit")" = enabled-runtime ]; then
  systemctl --no-ask-password --runtime disable -- "$unit" </dev/null
  if [ "$(systemctl is-enabled -- "$unit")" = enabled-runtime ]; then
    echo "$unit is enabled by a generator at every boot: mask it instead" >&2
    exit 1
  fi
fi
if [ "$verb" = unmask ] && [ "$(systemctl show -p LoadState -- "$unit")" = LoadState=masked ]; then
  path=$(systemctl show -p FragmentPath -- "$unit")
  echo "$unit is masked by the distribution (${path#FragmentPath=}): write your own unit file in /etc/systemd/system" >&2
  exit 1
fi
