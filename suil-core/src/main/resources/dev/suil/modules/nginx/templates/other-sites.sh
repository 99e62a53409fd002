# Prints the files with sites that are not in the data, with their host names.
# shellcheck shell=sh
set --
for file in /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/*; do
  [ ! -f "$file" ] || [ "$file" = /etc/nginx/sites-enabled/default ] || set -- "$@" "$file"
done
[ $# = 0 ] || awk '
  function report() { if (site) print file (names ? " (" substr(names, 2) ")" : "") }
  FNR == 1 { report(); file = FILENAME; site = 0; names = "" }
  { sub(/#.*/, "") }
  /(^|[ \t;{])(listen|server_name)[ \t]/ { site = 1 }
  sub(/^(.*[ \t;{])?server_name[ \t]+/, "") { sub(/;.*/, ""); names = names " " $0 }
  END { report() }' "$@"
