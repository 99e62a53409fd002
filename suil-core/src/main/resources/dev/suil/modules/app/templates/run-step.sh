# Runs the section [Service] in $UNIT as the unit $NAME, with the variables on the standard input, and prints its output.
# shellcheck disable=SC2153,SC2154
# shellcheck shell=sh
set -e
umask 077
unit=$NAME.service files=/run/app-steps/$NAME
mkdir -p /run/app-steps /run/systemd/system
trap 'systemctl stop "$unit" 2>/dev/null || :; rm -f "/run/systemd/system/$unit" "$files.env" "$files.log"; systemctl daemon-reload' EXIT
trap 'exit 1' TERM
cat >"$files.env"
: >"$files.log"
printf '%s\n' "$UNIT" "EnvironmentFile=$files.env" "StandardOutput=append:$files.log" StandardError=inherit >"/run/systemd/system/$unit"
systemctl daemon-reload
if ! systemctl start "$unit" 2>/dev/null; then
  # Its own words come last, where suil looks for the reason.
  echo "$unit ended with $(systemctl show -p Result,ExecMainStatus "$unit" | paste -sd ' ')"
  [ -s "$files.log" ] || { journalctl -q --sync; journalctl -q --no-pager -o cat -n 5 -u "$unit"; }
  systemctl reset-failed "$unit" 2>/dev/null || :
  cat "$files.log"
  exit 1
fi
cat "$files.log"
