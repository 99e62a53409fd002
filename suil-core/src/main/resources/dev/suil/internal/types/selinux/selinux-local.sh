# `suil_local KIND NAME VARIANT` prints the value that an administrator has set, if any. It reads the files of semanage,
# because that program is slow.
# shellcheck shell=sh
policy=targeted
[ ! -r /etc/selinux/config ] || while IFS='=' read -r key value; do
  [ "$key" != SELINUXTYPE ] || policy=${value%%[[:space:]]*}
done </etc/selinux/config
store=/var/lib/selinux/$policy/active
[ -d "$store" ] || store=/etc/selinux/$policy/active
suil_local() {
  case $1 in
    boolean) file=$store/booleans.local ;;
    port) file=$store/ports.local ;;
    *) file=/etc/selinux/$policy/contexts/files/file_contexts.local ;;
  esac
  case $3 in all) flag= ;; f) flag=-- ;; *) flag=-$3 ;; esac
  [ ! -e "$file" ] || while read -r a b c d e f; do
    case $1 in
      boolean) case $a in "$2=1") echo on ;; "$2=0") echo off ;; esac ;;
      port) [ "$a $b $c${f:+-$e}" != "portcon $3 $2" ] || suil_type "${f:-$d}" ;; # a range is LOW - HIGH
      *) [ "$a ${c:+$b}" != "$2 $flag" ] || suil_type "${c:-$b}" ;;
    esac
  done <"$file"
}
suil_type() {
  set -- "${1#*:*:}"
  echo "${1%%:*}"
}
