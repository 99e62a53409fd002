# Succeeds if $host accepts a TCP connection on $port.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $host, $port
if command -v nc >/dev/null 2>&1; then nc -z -w 3 "$host" "$port"
elif command -v bash >/dev/null 2>&1; then
  # shellcheck disable=SC2016 # the inner shell expands it
  timeout 3 bash -c ': < "/dev/tcp/$0/$1"' "$host" "$port"
else exit 1
fi
