# Runs a client of an ssh master so that Ctrl-C does not reach it: suil lets running operations finish first. Such a client
# handles ignored signals again. So they are blocked, or, where env cannot do that (macOS), it leaves the process group.
# shellcheck shell=sh
trap '' INT QUIT
if env --block-signal=INT true 2>/dev/null; then
  exec env --block-signal=INT,QUIT ssh "$@"
elif command -v perl >/dev/null; then
  PERL_BADLANG=0 exec perl -e 'setpgrp; exec @ARGV' ssh "$@"
fi
exec ssh "$@"
