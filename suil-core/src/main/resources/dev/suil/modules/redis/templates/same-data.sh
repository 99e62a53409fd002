# After config.sh: fails if the file $new would start a server that was set up by hand without its data.
# shellcheck disable=SC2154
# shellcheck shell=sh
if ! is_managed && [ -e /etc/redis/redis.conf ]; then
  for pair in dir:/var/lib/redis dbfilename:dump.rdb appenddirname:appendonlydir appendfilename:appendonly.aof; do
    name=${pair%:*} default=${pair#*:}
    before=$(setting "$name") after=$(setting "$name" "$new")
    [ "$(realpath -m "${before:-$default}")" != "$(realpath -m "${after:-$default}")" ] || continue
    [ "$name" != dir ] || [ "$(ls -A "$before")" ] || continue
    echo "the server would start without its data: set redis.settings.$name to ${before:-$default}" >&2
    exit 1
  done
fi
