# Fails if a line of the file $new has a # inside of a word, unless haproxy.cfg has that line already. The line may be secret.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
awk '
  BEGIN { while ((getline line <"/etc/haproxy/haproxy.cfg") > 0) known[line] }
  /^[a-z]/ { section = $0 }
  $0 in known { next }
  { gsub(/\\.|"([^"\\]|\\.)*"|\047[^\047]*\047/, "x") }
  /^ [^#]*[^ \t#]#/ { print section ": haproxy reads the rest of " $1 " after # as a comment; write \\# or put the word in quotes"; cut = 1 }
  END { exit cut }' "$new" >&2 || exit 1
