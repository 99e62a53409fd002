# Replaces the keys of the running Redis server with those of the dump $dump.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $dump, $check
set -eu
redis-check-rdb "$dump" >/dev/null 2>&1 || refuse "$dump is not a complete dump that this Redis can read"

password=$(sed -n 's/^requirepass "\(.*\)"$/\1/p' /etc/redis/limits.conf | sed 's/\\\(.\)/\1/g')
[ -z "$password" ] || export REDISCLI_AUTH="$password"
socket=$(sed -n 's/^unixsocket //p' /etc/redis/redis.conf | tail -n 1 | tr -d "\"'")
# An interrupted restore can leave the server stopped, so this file has its settings meanwhile.
unfinished=/var/backups/redis-restore.unfinished
settings=$(redis-cli -s "$socket" CONFIG GET '*' 2>/dev/null) || settings=$(cat $unfinished 2>/dev/null) || refuse 'Redis does not answer'
get() { printf '%s\n' "$settings" | sed -n "/^$1\$/ { n; p; q; }"; }
[ "$(get dir)" ] || settings=$(cat $unfinished 2>/dev/null) || refuse 'Redis does not say where its data is'
folder=$(get dir) file=$(get dbfilename) log=$(get appendfilename) logs=$(get appenddirname)
check_space "$folder" 0
[ -z "$check" ] || exit 0
as_redis() { runuser -u redis -- "$@"; }

# redis-cli cannot cut the mark of the transfer off a dump that it prints. In a log, Redis would read it as a command.
mark=0
! tail -c 40 -- "$dump" | LC_ALL=C grep -aqx '[0-9a-f]\{40\}' || mark=40
exec <"$dump"
cd "$folder"
umask 007
head -c "-$mark" | as_redis dd of="$file.new" status=none
mkdir -p /var/backups
for name in dir dbfilename appendfilename appenddirname appendonly save; do printf '%s\n' $name "$(get $name)"; done >$unfinished
systemctl stop redis-server
as_redis mv "$file.new" "$file"
# With a log, Redis reads only that. A log can be one file that starts with a dump.
if [ "$(get appendonly)" = yes ]; then
  [ -z "$logs" ] || as_redis rm -rf "$logs"
  as_redis cp "$file" "${log:-appendonly.aof}"
fi
systemctl start redis-server
# A later start of a server without snapshots must not find old data.
[ "$(get save)" ] || as_redis rm "$file"
rm $unfinished
echo Restored
