# The options of a command that restores a dump. Sets $dump, and $check if the dump is only to be checked.
# shellcheck shell=sh
# shellcheck disable=SC2034 # for the rest of the command
check='' ignore_space=''
while :; do
  case ${1:-} in
    --check) check=yes ;;
    --ignore-space) ignore_space=yes ;;
    *) break ;;
  esac
  shift
done
case $#:${1:-} in 1:--help | [!1]* | ??:*) echo "usage: $0 [--check] [--ignore-space] DUMP" >&2; exit 2 ;; esac
dump=$1
refuse() { printf '%s%s\n' "$1" "$([ "$check" ] || echo '. Nothing was restored')" >&2; exit 1; }

# Refuses unless the folder $1 has room for the size of the dump, with the $2 bytes that the restore frees.
check_space() {
  size=$(stat -Lc %s -- "$dump") room=$(($(df -B1 --output=avail -- "$1" | tail -n 1) + ${2:-0}))
  [ "$ignore_space" ] || [ "$size" -le "$room" ] || refuse "$dump has $(numfmt --to=iec "$size"), and $1 has room for\
 $(numfmt --to=iec "$room"): make room. If the data needs less, add --ignore-space"
}
