# After config.sh: finds the files in which the server keeps its keys.
# shellcheck shell=sh
# shellcheck disable=SC2034 # used later
data=$(setting dir) dump=$(setting dbfilename) log=$(setting appenddirname) appendonly=$(setting appendonly)
dump=$data/${dump:-dump.rdb} log=$data/${log:-appendonlydir}
name=$(setting appendfilename)
name=${name:-appendonly.aof}
# Before Redis 7, the log is one file.
case $(redis-server --version 2>/dev/null) in
  *' v='[56].*) single=yes log=$data/$name ;;
  *) single='' ;;
esac

# With AOF on, Redis loads only the AOF, so create it from the last RDB file.
log_from_snapshot() {
  [ ! "$single" ] || { runuser -u redis -- cp "$dump" "$log"; return; }
  # shellcheck disable=SC2016 # for the inner shell
  runuser -u redis -- sh -ec 'rm -rf "$1"; mkdir "$1"; cp "$2" "$1/$3.1.base.rdb"
    echo "file $3.1.base.rdb seq 1 type b" >"$1/$3.manifest"' sh "$log" "$dump" "$name"
}

# Whether the running server has $data on a read-only mount.
is_read_only() {
  view=/proc/$(systemctl show -P MainPID redis-server)/root$(realpath "$data" 2>/dev/null)
  [ -d "$view" ] && [ "$data" ] && [ ! -w "$view" ]
}
