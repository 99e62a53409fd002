# Replaces the host's file of steps with the standard input. The file is always complete: the old one or the new one.
# shellcheck shell=sh
steps=${SUIL_NODE_STATE:-/var/lib/suil}/steps
umask 077
mkdir -p "${steps%/*}"
cat >"$steps.new"
sync "$steps.new" 2>/dev/null || sync
mv -f "$steps.new" "$steps"
sync "${steps%/*}" 2>/dev/null || sync
