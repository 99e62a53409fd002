# Prints the state of each unit in the arguments. systemctl show reports a script in /etc/init.d as generated; only
# is-enabled reports if it starts at boot. An indirect unit starts at boot if the units in its Also= do.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
suil_also() {
  on='' off=''
  for other in $(systemctl cat -- "$1" 2>/dev/null | sed -n 's/^[[:space:]]*Also[[:space:]]*=//p'); do
    case $(systemctl is-enabled -- "$other" 2>/dev/null) in enabled) on=1 ;; disabled) off=1 ;; esac
  done
  case $on:$off in 1:) echo enabled ;; 1:1) echo enabled-partly ;; :1) echo disabled ;; *) echo indirect ;; esac
}
units=$(systemctl show --no-pager -p LoadState,ActiveState,SubState,UnitFileState -- "$@") || exit 1
printf '%s\n\n' "$units" | while IFS= read -r line; do
  case $line in
    '') shift;;
    UnitFileState=generated) line=UnitFileState=$(systemctl is-enabled -- "$1" 2>/dev/null) || :;;
    UnitFileState=indirect) line=UnitFileState=$(suil_also "$1");;
  esac
  printf '%s\n' "$line"
done
