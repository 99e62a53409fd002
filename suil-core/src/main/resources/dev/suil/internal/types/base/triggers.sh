# Prints the triggers that the host has recorded.
# shellcheck shell=sh
triggers=${SUIL_NODE_STATE:-/var/lib/suil}/triggers
[ ! -e "$triggers" ] || cat "$triggers"
echo end
