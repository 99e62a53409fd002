#!/bin/sh
# Runs restic-restore, and kills it with all its children in the middle of the step $1.
# shellcheck disable=SC2016 # for other shells
set -eu
shims=$(mktemp -d)
shim() { printf '#!/bin/sh\nreal=%s\ncase "$*" in %s) %s; kill -9 0 ;; esac\nexec $real "$@"\n' "$(command -v "$1")" "$2" "$3" >"$shims/$1"; }
case $1 in
  owners) shim chown '*' '$real "$@"' ;;
  files) shim cp '*--parents*' '$real "$1" "$2" "$3" "$4" "$5" "$6" "$7"' ;;
  template1 | postgres) shim runuser '*/dev/null' "sed '/^CREATE DATABASE $1/,\$d' | \$real \"\$@\"" ;;
  mariadb) shim mariadb '"--no-defaults --max-allowed-packet=1G --host"*' 'sed "/^CREATE TABLE .proc. /,\$d" | $real "$@"' ;;
  redis) shim systemctl '"start redis-server"' : ;;
esac
chmod +x "$shims"/*
status=0
PATH=$shims:$PATH setsid -w restic-restore --confirm >/tmp/killed 2>&1 || status=$?
case $status in 9 | 137) ;; *) cat /tmp/killed; exit 1 ;; esac
