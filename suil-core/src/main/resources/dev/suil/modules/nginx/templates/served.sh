# Prints the host names that the running nginx serves, except those that wait for their first certificate from the
# authority. Also prints /SITE for each site that uses the authority already.
# shellcheck shell=sh
[ -s /run/nginx.pid ] || exit 0
set --
for file in /etc/nginx/nginx.conf /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/*; do
  [ ! -f "$file" ] || set -- "$@" "$file"
done
[ $# = 0 ] || exec awk '
  { sub(/#.*/, ""); gsub(/["\047]/, "") }
  FILENAME == ARGV[1] && /ssl_certificate \/var\/lib\/dehydrated\/certs\/.*\/fullchain.pem;/ {
    split($2, part, "/"); print "/" part[6]
    issued = $2; sub(/fullchain.pem;/, "cert.pem", issued)
    if ((getline line <issued) <= 0) for (i = 1; i <= count; i++) waits[last[i]]
  }
  sub(/^(.*[ \t;{])?server_name[ \t]+/, "") {
    sub(/;.*/, ""); count = split(tolower($0), last, " ")
    for (i = 1; i <= count; i++) if (!seen[last[i]]++) names[++total] = last[i]
  }
  END { for (i = 1; i <= total; i++) if (!(names[i] in waits)) print names[i] }' "$@"
