# `suil_pacman WORD...` runs pacman without questions. `suil_has NAME` succeeds if a package is installed.
# shellcheck shell=sh
suil_pacman() {
  left=60
  while [ -e /var/lib/pacman/db.lck ] && [ $left -gt 0 ]; do
    left=$((left - 1))
    sleep 5
  done
  pacman --noconfirm --noprogressbar "$@" </dev/null
}
suil_has() { pacman -Q -- "$1" >/dev/null 2>&1; }
# shellcheck disable=SC2034 # used later: $list
for list in /var/lib/pacman/sync/*.db; do break; done
