# Creates the folder $kept, and calls suil_put_back if the script fails.
# shellcheck shell=sh
kept=
# shellcheck disable=SC2154 # the trap sets $status
trap 'status=$?; [ $status = 0 ] || [ -z "$kept" ] || suil_put_back; rm -rf "$kept"; exit $status' EXIT
trap 'exit 1' HUP INT TERM
kept=$(mktemp -d)
