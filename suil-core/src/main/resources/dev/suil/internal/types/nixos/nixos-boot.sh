# Prints the parts of a system that only a reboot replaces. See NixosHosts.
# shellcheck shell=sh
suil_target() { if [ -e "$1" ]; then readlink -f "$1"; else echo; fi; }
suil_boot() {
  for part in kernel initrd kernel-modules; do suil_target "$1/$part"; done
  # shellcheck disable=SC2002 # the file may be missing
  for part in kernel-params init-interface-version; do cat "$1/$part" 2>/dev/null | tr -d '\n'; echo; done
}
