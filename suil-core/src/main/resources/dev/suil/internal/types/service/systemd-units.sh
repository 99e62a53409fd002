# Prints the state of each unit in the arguments. systemctl show reports a script in /etc/init.d as generated; only
# is-enabled reports if it starts at boot.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
units=$(systemctl show --no-pager -p LoadState,ActiveState,SubState,UnitFileState -- "$@") || exit 1
printf '%s\n\n' "$units" | while IFS= read -r line; do
  case $line in
    '') shift;;
    UnitFileState=generated) line=UnitFileState=$(systemctl is-enabled -- "$1" 2>/dev/null) || :;;
  esac
  printf '%s\n' "$line"
done
