# `suil_has NAME` succeeds if a package is installed.
# shellcheck shell=sh
suil_has() {
  # Without an architecture the node's own is meant, and dpkg-query answers for any.
  case $1 in *:*) arch=${1#*:};; *) arch=$(dpkg --print-architecture);; esac
  dpkg-query -Wf '${db:Status-Status} ${Architecture}\n' -- "$1" 2>/dev/null |
    grep -q -x -e "installed $arch" -e 'installed all'
}
