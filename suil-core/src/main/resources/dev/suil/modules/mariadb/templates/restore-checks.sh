# Refuses the dump $dump if the server could not load it, before anything is dropped.
# shellcheck shell=sh
# shellcheck disable=SC2154,SC2016,SC2034 # set earlier: $dump; programs for awk
tail -n 9 -- "$dump" | grep -aq '^-- Dump completed' || refuse "$dump is not a complete dump of mariadb-dump"
client() { suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults --max-allowed-packet=1G "$@"; }
data=$(client -BNre 'SELECT @@datadir') || refuse 'MariaDB does not answer'

# For awk: whether this line starts a view, trigger, routine or event. Sets `user` and `host` to the account as which it
# runs, and `from` and `to` to the place of that account in the line.
definer_awk='
  function name_at(start,   rest) {
    rest = substr($0, start)
    if (!match(rest, /^(`([^`]|``)*`|"([^"]|"")*")/)) return ""
    to = start + RLENGTH; quote = substr(rest, 1, 1); rest = substr(rest, 2, RLENGTH - 2); gsub(quote quote, quote, rest)
    return rest
  }
  function defines() {
    if (!match($0, /^(CREATE|\/\*!50013|\/\*![0-9]+ CREATE\*\/ \/\*![0-9]+) DEFINER=/)) return 0
    from = RLENGTH + 1; user = name_at(from)
    if (user == "" || substr($0, to, 1) != "@") return 0
    return (host = name_at(to + 1)) != ""
  }'

# Lines of "collation" and a name, or of "definer", a user and a host.
needs=$(LC_ALL=C awk -v OFS='\t' "$definer_awk"'
  /^(\(|INSERT )/ { next }
  defines() && !seen[user, host]++ { print "definer", user, host }
  /^(CREATE DATABASE |\) ENGINE=)/ && match($0, / COLLATE[ =][a-z0-9_]+/) && !seen[name = substr($0, RSTART + 9, RLENGTH - 9)]++ {
    print "collation", name
  }' <"$dump") || refuse "$dump cannot be read"
needed() { printf '%s\n' "$needs" | sed -n "s/^$1	//p"; }

missing=$(needed collation | while read -r name; do
  client -e "SET collation_database = '$name'" </dev/null 2>/dev/null || echo "$name"
done | paste -sd ' ')
[ -z "$missing" ] || refuse "MariaDB lacks the collations $missing: restore onto a server that is at least as new as the old one"
check_space "$data" "$(du -sB1 "$data" | cut -f 1)"
