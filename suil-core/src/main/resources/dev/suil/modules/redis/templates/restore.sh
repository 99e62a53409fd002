# After data-files.sh: replaces the keys of the server with those of a dump.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
[ $# = 1 ] || { echo "usage: $0 DUMP" >&2; exit 2; }
redis-check-rdb "$1" >/dev/null 2>&1 || { echo "$1 is not a complete dump of Redis. Nothing was restored" >&2; exit 1; }
set -e
# redis-cli cannot cut the mark of the transfer off a dump that it prints. In a log, Redis would read it as a command.
mark=0
! tail -c 40 -- "$1" | LC_ALL=C grep -aqx '[0-9a-f]\{40\}' || mark=40
# shellcheck disable=SC2016 # for the inner shell
head -c "-$mark" -- "$1" | runuser -u redis -- sh -ec 'umask 007; cat >"$1"' sh "$dump.new"
cd /
systemctl stop redis-server
runuser -u redis -- mv "$dump.new" "$dump"
[ "$appendonly" != yes ] || log_from_snapshot
systemctl start redis-server
[ "$appendonly" = yes ] || [ "$(setting save)" ] || runuser -u redis -- rm "$dump"
echo Restored
