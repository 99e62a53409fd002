# After client.sh: gives the server its new settings. Only the files count, because suil may have restored older ones.
# shellcheck shell=sh
cd / || exit
data=$(setting dir) dump=$(setting dbfilename) log=$(setting appenddirname) appendonly=$(setting appendonly)
dump=${data:?}/${dump:-dump.rdb} log=$data/${log:-appendonlydir}
name=$(setting appendfilename)
name=${name:-appendonly.aof}
# Before Redis 7, the log is one file, and a server with snapshots always saves at its end.
case $(redis-server --version) in
  *' v='[56].*) single=yes log=$data/$name; set -- ;;
  *) single=''; set -- --shutdown-on-sigterm save force ;;
esac

change_running() {
  socket=$(setting unixsocket)
  is_managed && [ -S "$socket" ] && ! differs_from_start /etc/redis/redis.conf || return 1
  answers=$(sed -n 's/^[a-z]/CONFIG SET &/p' /etc/redis/limits.conf |
    REDISCLI_AUTH=$(setting requirepass) redis-cli -s "$socket" 2>/dev/null | sort -u)
  # A server that refuses CONFIG needs no restart if it has started with these limits.
  [ "$answers" = OK ] || { ! differs_from_start /etc/redis/limits.conf && systemctl -q is-active redis-server; }
}

# With AOF on, Redis loads only the AOF, so create it from the last RDB file.
log_from_snapshot() {
  [ ! "$single" ] || { runuser -u redis -- cp "$dump" "$log"; return; }
  # shellcheck disable=SC2016 # for the inner shell
  runuser -u redis -- sh -ec 'rm -rf "$1"; mkdir "$1"; cp "$2" "$1/$3.1.base.rdb"
    echo "file $3.1.base.rdb seq 1 type b" >"$1/$3.manifest"' sh "$log" "$dump" "$name"
}

# A server without a log reads only the snapshot, which is old or missing if the last server made none.
snapshot_from_log() {
  runuser -u redis -- redis-server /etc/redis/redis.conf --appendonly yes --port 0 --pidfile '' --logfile '' \
    --loglevel notice --daemonize no --unixsocket "$data/convert.sock" "$@" | {
    saved='' last=''
    while read -r line; do
      last=$line
      case $line in
        *[Rr]'eady to accept'*) runuser -u redis -- sh -c "kill ${line%%[!0-9]*}" 2>/dev/null ;;
        *'DB saved on disk'*) saved=yes ;;
      esac
    done
    [ "$saved" ] || { printf '%s\n' "$last" >&2; exit 1; }
  }
}

restart() {
  pid=$(systemctl show -P MainPID redis-server)
  logged=$(find "/proc/$pid/fd" -lname "$(realpath "$log")/*" -o -lname "$(realpath "$log")" 2>/dev/null)
  # A server that has just failed leaves the files as they are.
  systemctl -q is-active redis-server && active=yes || active=
  systemctl stop redis-server
  if [ "$appendonly" = yes ]; then
    if [ -e "$dump" ] && [ ! "$logged" ] && { [ "$active" ] || [ ! -e "$log" ]; }; then log_from_snapshot || exit 1; fi
  elif [ "$logged" ] && [ "$(setting save)" ] && { [ ! -e "$dump" ] || [ "$(find "$log" -type f -newer "$dump")" ]; }; then
    snapshot_from_log "$@" || exit 1
  fi
  file=$(setting logfile)
  size=$(stat -Lc %s "$file" 2>/dev/null) || size=0
  since=$(date '+%F %T')
  if systemctl start redis-server; then
    # After a rollback of the first apply, there is no limits.conf.
    (umask 077 && sha256sum /etc/redis/redis.conf /etc/redis/limits.conf >"${checksums:?}") 2>/dev/null
    return 0
  fi
  systemctl stop redis-server
  { tail -c "+$((size + 1))" "$file" 2>/dev/null | tail -n 5; journalctl -q -o cat -n 8 -t redis-server --since "$since"; } |
    sed "s/\(>>> '[^ ]*\) .*/\1 ...'/" >&2
  exit 1
}

# If the new redis.conf was refused, a server that was set up by hand still runs with its own.
if ! is_managed && [ -e /etc/redis/limits.conf ] && [ ! -e /run/redis/redis-server.sock ]; then
  ! systemctl -q is-active redis-server || exit 0
fi
# A server that cannot save does not stop, and has its keys only in memory. It would not notice a new mount on its
# folder, so the one that it has open is writable for it until its next start.
if is_read_only; then
  mount=$(findmnt -N "$pid" -fno TARGET -T "$(readlink "/proc/$pid/cwd")")
  mount -N "$pid" -o remount,bind,rw "$mount"
  [ -z "$(setting save)" ] || client BGSAVE >/dev/null 2>&1
fi
restarted=
change_running || { restart "$@"; restarted=yes; }
# A later start must not find old data.
if is_managed && [ "$appendonly" = no ]; then
  runuser -u redis -- rm -rf "$log"
  [ "$(setting save)" ] || runuser -u redis -- rm -f "$dump"
fi
# A new user or a renamed command can lock the backup out.
if [ "$restarted" ] && can_try_dump; then
  /usr/local/sbin/restic-backup --try-dumps redis >/dev/null || :
fi
