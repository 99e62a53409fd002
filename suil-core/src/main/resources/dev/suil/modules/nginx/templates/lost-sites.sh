# Prints the host names of the module's nginx.conf that are not in $staying, with the file that answers for them next.
# Those in $absent count only with such a file. If $opened is set, it prints only those whose file lacks a rule for access.
# shellcheck disable=SC2154
# shellcheck shell=sh
suil_wrote /etc/nginx/nginx.conf || exit 0
set -- /etc/nginx/nginx.conf
for file in /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/*; do
  [ ! -f "$file" ] || set -- "$@" "$file"
done
export staying absent opened
awk '
  function note(line, of) {
    if (line ~ /(^|[ \t;{])auth_basic_user_file[ \t]/) has[of, "password"]
    if (line ~ /(^|[ \t;{])deny[ \t]/) has[of, "deny"]
  }
  function lacks(name, rule) { return (site[name], rule) in has && !((heir[name], rule) in has) }
  function listed(name, list) { return index(" " tolower(ENVIRON[list]) " ", " " name " ") }
  { sub(/#.*/, ""); gsub(/["\047]/, "") }
  FILENAME == ARGV[1] {
    # The sites follow the default server.
    if (/^    server [{]/ && sites) { block++; named = 0 }
    if (/listen .* default_server;/) sites = 1
    note($0, block)
    if ($1 == "server_name" && block && !named++) {
      sub(/;.*/, "")
      for (i = 2; i <= NF; i++) if (!listed(tolower($i), "staying")) site[tolower($i)] = block
    }
    next
  }
  { note($0, FILENAME) }
  $1 == "include" {
    part = $2; sub(/;.*/, "", part); part = (part ~ /^\// ? "" : "/etc/nginx/") part
    while ((getline line <part) > 0) { sub(/#.*/, "", line); note(line, FILENAME) }
    close(part)
  }
  sub(/^(.*[ \t;{])?server_name[ \t]+/, "") {
    sub(/;.*/, "")
    for (i = 1; i <= NF; i++) if (!(tolower($i) in heir)) heir[tolower($i)] = FILENAME
  }
  END {
    for (name in site) {
      open = name in heir && (lacks(name, "password") || lacks(name, "deny"))
      if (ENVIRON["opened"] ? open : !open && (name in heir || !listed(name, "absent")))
        print name (name in heir ? " (then served by " heir[name] ")" : "")
    }
  }' "$@" | sort
