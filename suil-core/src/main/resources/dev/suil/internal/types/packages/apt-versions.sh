# `suil_version NAME PATTERN` prints "no" if apt knows the package, but no version that matches.
# shellcheck shell=sh
suil_is_among() {
  wanted=$1; shift
  for version do
    # shellcheck disable=SC2254 # it is a pattern
    case $version in $wanted) return 0;; esac
  done
  return 1
}
suil_version() {
  ! suil_is_among "$2" "$(dpkg-query -W -f '${Version}' -- "$1" 2>/dev/null)" || { echo yes; return; }
  suil_index ''
  listed=$(suil_with apt-cache madison -- "$1" | cut -d '|' -f 2)
  # shellcheck disable=SC2086,SC2046 # split into words on purpose
  if [ -z "$listed" ] || suil_is_among "$2" $listed || ! suil_index 0 ||
    suil_is_among "$2" $(suil_with apt-cache madison -- "$1" | cut -d '|' -f 2); then echo yes; else echo no; fi
}
