# Prints the other sites that listen on one of $ports at a single address. nginx gives them every request to it.
# shellcheck disable=SC2154
# shellcheck shell=sh
set --
for file in /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/*; do
  [ ! -f "$file" ] || set -- "$@" "$file"
done
[ $# = 0 ] || ! grep -HoE "^[^#]*listen\s+([1-9][0-9.]+|\[[0-9a-fA-F:]*[0-9a-fA-F]\]):($ports)\b" "$@"
