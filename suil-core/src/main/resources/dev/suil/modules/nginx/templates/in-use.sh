# Prints what the configuration of nginx has, each on a line:
#   - Between spaces, each header that a file in conf.d sets for the whole http block. nginx would send a second value beside it.
#   - /SITE for each site that uses the certificate authority.
#   - If nginx runs, the host names that it serves, except those that wait for their first certificate.
# shellcheck shell=sh
set --
for file in /etc/nginx/nginx.conf /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/*; do
  [ ! -f "$file" ] || set -- "$@" "$file"
done
runs=
[ ! -s /run/nginx.pid ] || runs=1
[ $# = 0 ] || exec awk -v runs=$runs '
  { sub(/#.*/, ""); gsub(/["\047]/, "") }
  FILENAME ~ /^.etc.nginx.conf\.d/ {
    if (!depth && $1 == "proxy_set_header") print " " tolower($2) " "
    line = $0; depth += gsub(/[{]/, "", line) - gsub(/[}]/, "", line)
  }
  FILENAME == "/etc/nginx/nginx.conf" && /ssl_certificate \/var\/lib\/dehydrated\/certs\/.*\/fullchain.pem;/ {
    split($2, part, "/"); print "/" part[6]
    issued = $2; sub(/fullchain.pem;/, "cert.pem", issued)
    if ((getline line <issued) <= 0) for (i = 1; i <= count; i++) waits[last[i]]
  }
  runs && sub(/^(.*[ \t;{])?server_name[ \t]+/, "") {
    sub(/;.*/, ""); count = split(tolower($0), last, " ")
    for (i = 1; i <= count; i++) if (!seen[last[i]]++) names[++total] = last[i]
  }
  END { for (i = 1; i <= total; i++) if (!(names[i] in waits)) print names[i] }' "$@"
