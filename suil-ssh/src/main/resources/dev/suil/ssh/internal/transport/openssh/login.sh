# Runs ssh so that Ctrl-C does not reach it: suil lets running operations finish first. An ssh that uses a shared
# connection to a jump host handles ignored signals again, so they are also blocked where env can do that.
# shellcheck shell=sh
trap '' INT QUIT
if env --block-signal=INT true 2>/dev/null; then
  exec env --block-signal=INT,QUIT "$@"
fi
exec "$@"
