# Refuses the dump $dump if the server could not load it, before anything is dropped.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $dump, $ignore_space
tail -n 9 -- "$dump" | grep -aq '^-- PostgreSQL database cluster dump complete' || refuse "$dump is not a complete dump of pg_dumpall"

export PGOPTIONS='-c client_min_messages=error'
client() { (cd / && runuser -u postgres -- /usr/local/bin/with-postgresql psql -XqAt -v ON_ERROR_STOP=1 "$@"); }
# An interrupted restore can leave the server without one of these.
for entrance in postgres template1 ''; do
  [ "$entrance" ] || refuse "PostgreSQL does not answer: $answer"
  answer=$(client -d "$entrance" -c '' 2>&1) && break
done
ask() { client -d "$entrance" "$@"; }

# Lines of "locale", "collation", "extension" or "tablespace", and a name.
needs=$(LC_ALL=C awk '
  function each(kind, start, end,   rest, name) {
    for (rest = $0; match(rest, start); ) {
      name = rest = substr(rest, RSTART + RLENGTH); sub(end, "", name)
      if (!seen[kind, name]++) print kind, name
    }
  }
  rows { rows = $0 != "\\."; next }
  /^-- (Data for )?Name: .*; Type: / { type = $0; sub(/.*; Type: /, "", type); sub(/;.*/, "", type) }
  /^-- PostgreSQL database dump$/ { type = "" }
  type == "TABLE DATA" && /^COPY / { rows = 1 }
  type == "" && /^CREATE TABLESPACE / { each("tablespace", " LOCATION \047", "\047;$") }
  type == "DATABASE" && /^CREATE DATABASE / { each("locale", " (LOCALE|LC_COLLATE|LC_CTYPE) = \047", "\047.*") }
  type == "COLLATION" && /provider = libc/ { each("locale", " (locale|lc_collate|lc_ctype) = \047", "\047.*") }
  type == "EXTENSION" && /^CREATE EXTENSION / { each("extension", "^CREATE EXTENSION (IF NOT EXISTS )?\"?", "\"?( WITH .*)?;$") }
  type ~ /^(TABLE|INDEX|DOMAIN|TYPE|(MATERIALIZED )?VIEW)$/ { each("collation", " COLLATE pg_catalog[.]\"", "\".*") }' <"$dump") ||
  refuse "$dump cannot be read"
needed() { printf '%s\n' "$needs" | sed -n "s/^$1 //p"; }
# Prints the names on standard input for which the query $1 fails or finds nothing.
lacking() {
  while IFS= read -r name; do echo "$1" | ask -v name="$name" 2>/dev/null | grep -q . || printf '%s\n' "$name"; done
}

# The server judges, because it does not see a locale that is newer than its start. A collation such as en_US is the
# locale with UTF-8.
missing=$({ needed locale; needed collation | sed -n 's/^[a-z]*_[A-Z]*$/&.UTF-8/p; t; /^[a-z]*_[A-Z]*[.@]/p'; } | sort -u |
  lacking "SELECT set_config('lc_time', :'name', false)")
if [ "$missing" ]; then
  names=$(printf '%s\n' "$missing" | sed 's/[.]utf-\{0,1\}8/.UTF-8/I' | sort -u)
  add=$(echo "$names" | sed 's/^[^.]*$/& ISO-8859-1/; t done; s/[.]\([^@]*\).*/& \1/; :done; s|.*|echo & >>/etc/locale.gen \&\&|' | paste -sd ' ')
  refuse "PostgreSQL lacks the locales of the dump: $(echo "$names" | paste -sd ' '). To add them, run
  apt-get -y install locales && $add locale-gen && systemctl restart postgresql@$version-main
Then try again"
fi
missing=$(needed extension | lacking "SELECT 1 FROM pg_available_extensions WHERE name = :'name'" | paste -sd ' ')
[ -z "$missing" ] || refuse "PostgreSQL lacks the extensions $missing: add their packages to postgresql.packages, and apply"

data=$(ask -c 'SHOW data_directory')
[ "$(needed tablespace)" ] || check_space "$data" "$(du -sB1 "$data/base/" | cut -f 1)"
