# Prints the section and the first word of each line that has a # outside of quotes. The rest may be secret.
# shellcheck shell=sh
[ ! -f /etc/haproxy/haproxy.cfg ] || awk '
  NR == 1 && !/^# Changes made here by hand/ { exit }
  /^[a-z]/ { section = $0 }
  { gsub(/\\.|"([^"\\]|\\.)*"|\047[^\047]*\047/, "") }
  /^ +[^ #].*#/ { print section ": " $1; cut = 1 }
  END { exit cut }' /etc/haproxy/haproxy.cfg
