data:
  redis:
    password: change-me
    memory: 256mb
works: |
  as() { REDISCLI_AUTH=$1 redis-cli -h "$2" "$3" "$4" "$5"; }
  test "$(as change-me 127.0.0.1 SET color green)" = OK
  ! as wrong 127.0.0.1 SET color red 2>&1 | grep OK || exit 1
  ! as change-me "$(hostname -I | cut -d' ' -f1)" SET color red || exit 1
change:
  redis:
    password: change-me
    memory: 128mb
    persistence: log
    allow: [198.18.0.0/15]
then: |
  as() { REDISCLI_AUTH=change-me redis-cli -h "$(hostname -I | cut -d' ' -f1)" "$@"; }
  test "$(as GET color)" = green
  as INFO memory | grep maxmemory_human:128.00M
  # The server was not restarted, but its data survives a crash now. Redis 6.0 needs a restart for a new address.
  redis-server --version | grep ' v=6' || test /run/redis/redis-server.pid -ot /etc/redis/limits.conf
  as SET color blue
  sleep 2
  systemctl kill -s KILL redis-server
  while ! as PING; do sleep 1; done
  test "$(as GET color)" = blue
service: redis-server
left: [package redis-server]
