# `suil_units NAME...` prints the units of packages. `suil_stop UNIT...` stops those that a removal has left running.
# shellcheck shell=sh
suil_units() {
  dpkg-query -L -- "$@" 2>/dev/null | sed -nE 's,^(/usr)?/lib/systemd/system/([^/@]+[.](service|socket|timer|path))$,\2,p'
}
suil_stop() {
  [ -d /run/systemd/system ] || return 0
  systemctl daemon-reload
  for unit do
    ! systemctl is-active -q -- "$unit" || systemctl --no-ask-password stop -- "$unit" </dev/null || :
  done
}
