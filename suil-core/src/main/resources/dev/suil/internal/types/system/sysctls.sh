# `suil_sysctl PATH` prints whether a kernel setting can be changed, and its value.
# shellcheck shell=sh
suil_sysctl() {
  if [ ! -e "/proc/sys/$1" ]; then echo absent; return; fi
  may=fixed
  [ ! -w "/proc/sys/$1" ] || may=open
  set -f
  # shellcheck disable=SC2046 # split into words on purpose
  set -- $(cat "/proc/sys/$1" 2>/dev/null)
  set +f
  printf '%s %s\n' "$may" "$*"
}
