# Kills the process of sshd that serves this run. With the argument `all`, also every process between the two.
# shellcheck shell=sh
pid=$PPID between=
until [ "$(cat "/proc/$pid/comm")" = sshd ]; do
  [ "$pid" -gt 1 ] || exit 0
  [ "$1" != all ] || between="$between $pid"
  pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
done
# shellcheck disable=SC2086 # a list of numbers
kill -9 $between "$pid"
