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
