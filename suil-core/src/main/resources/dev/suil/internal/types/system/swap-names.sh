# `suil_names PATH` prints the other names that /etc/fstab has for this swap space, such as UUID=...
# shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
# shellcheck shell=sh
suil_is_same() {
  case $1 in
    /*) [ "$1" -ef "$2" ] ;;
    UUID=* | LABEL=* | PARTUUID=* | PARTLABEL=*)
      value=${1#*=} value=${value#\"} value=${value%\"}
      # This also finds a file, and a device that udev does not know.
      case " $(blkid -c /dev/null "$2" 2>/dev/null)" in *" ${1%%=*}=\"$value\""*) ;; *) return 1 ;; esac ;;
    *) return 1 ;;
  esac
}
suil_names() {
  printf names
  [ ! -f /etc/fstab ] || while read -r name _ type _ || [ -n "$name" ]; do
    if [ "$type" = swap ] && [ "$name" != "$1" ] && suil_is_same "$name" "$1"; then printf ' %s' "$name"; fi
  done </etc/fstab
  echo
}
