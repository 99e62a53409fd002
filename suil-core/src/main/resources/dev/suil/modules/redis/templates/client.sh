# After config.sh: talks to the server. The password is only in a file that redis itself can read.
# shellcheck shell=sh
client() (
  password=$(setting requirepass) socket=$(setting unixsocket)
  unset REDISCLI_AUTH
  [ -z "$password" ] || export REDISCLI_AUTH="$password"
  exec redis-cli ${socket:+-s "$socket"} "$@"
)
is_empty() { [ "$(client INFO keyspace 2>/dev/null | tr -d '\r')" = '# Keyspace' ]; }
# Whether the running server has its folder on a read-only mount.
is_read_only() {
  pid=$(systemctl show -P MainPID redis-server)
  [ -d "/proc/$pid/cwd" ] && [ ! -w "/proc/$pid/cwd" ]
}
# Whether a file differs from the one that the server has started with. The server makes its socket at its start.
# A rollback restores a file with its old time, so a start by suil also leaves checksums.
checksums=/run/suil-redis.sha256
differs_from_start() {
  socket=$(setting unixsocket)
  if [ "$(find "$socket" ! -newer $checksums 2>/dev/null)" ]; then
    ! sha256sum "$1" | grep -qxFf $checksums
  else
    [ "$(find "$1" -newer "$socket" 2>/dev/null)" ]
  fi
}
