# Prints the drop-ins that journald reads after logs.conf and that give one of its settings another value.
# shellcheck shell=sh
set -- /etc/systemd/journald.conf.d/logs.conf
[ -f "$1" ] || exit 0
for file in /etc/systemd/journald.conf.d/[l-z]*.conf /run/systemd/journald.conf.d/[l-z]*.conf \
  /usr/local/lib/systemd/journald.conf.d/[l-z]*.conf /usr/lib/systemd/journald.conf.d/[l-z]*.conf; do
  case $file in /etc/*) ;; *) [ ! -e "/etc/systemd/journald.conf.d/${file##*/}" ] || continue ;; esac
  [ ! -f "$file" ] || [ "$file" = "$1" ] || set -- "$@" "$file"
done
[ $# = 1 ] || awk -F = '
  { gsub(/[ \t]/, ""); name = FILENAME; sub(/.*\//, "", name) }
  $2 ~ /^(yes|on|true)$/ { $2 = "yes" }
  $2 ~ /^(no|off|false)$/ { $2 = "no" }
  NR == FNR { if (NF > 1) own[$1] = $2; next }
  name > "logs.conf" && $1 in own && own[$1] != $2 { print FILENAME " sets " $1; wrong = 1 }
  END { exit wrong }' "$@"
