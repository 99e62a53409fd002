# Follows links that no other user can change. See OtherUsers.
# shellcheck shell=sh
suil_real() {
  real=$1 hops=0
  while
    above=${real%/*} name=${real##*/}
    [ -d "${above:-/}" ]
  do
    suil_enter "${above:-/}"
    real=${PWD%/}/$name
    [ -L "./$name" ] || break
    suil_own . || suil_refuse "$PWD" "$name"
    hops=$((hops + 1))
    [ $hops -le 40 ] || suil_fail "$1 goes through too many links"
    real=$(readlink "./$name"; echo .)
    real=${real%??}
    [ "${real#/}" != "$real" ] || real=${PWD%/}/$real
  done
  printf %s "$real"
}
suil_read() (
  file=$(suil_real "$1" && echo .) || exit
  file=${file%.} above=${file%/*}
  suil_enter "${above:-/}"
  suil_open "${file##*/}"
  cat <&9
)
