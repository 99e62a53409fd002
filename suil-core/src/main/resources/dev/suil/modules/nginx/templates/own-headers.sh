# Prints the names of the headers that the files in conf.d set for the whole http block, in lower case and between spaces.
# nginx would send a second value beside them.
# shellcheck shell=sh
set -- /etc/nginx/conf.d/*.conf
[ ! -f "$1" ] || exec awk '
  { sub(/#.*/, ""); gsub(/["\047]/, "") }
  !depth && $1 == "proxy_set_header" { printf " %s ", tolower($2) }
  { depth += gsub(/[{]/, "") - gsub(/[}]/, "") }' "$@"
