# Prints what the host remembers of its once items and irreversible commands.
# shellcheck shell=sh
steps=${SUIL_NODE_STATE:-/var/lib/suil}/steps
[ ! -e "$steps" ] || cat "$steps" || exit 1
echo end
