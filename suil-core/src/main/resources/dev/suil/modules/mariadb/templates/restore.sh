# Restores the output of `mariadb-dump --all-databases` without its users and rights, which may have been revoked since.
# shellcheck shell=sh
# shellcheck disable=SC2154,SC2016 # set earlier: $dump, $check, $definer_awk; programs for awk
[ -z "$check" ] || exit 0
umask 077
export rights=/var/backups/mariadb-rights.sql
mkdir -p /var/backups || exit
rights_awk='
  /^-- Current Database: / { own = $0 == "-- Current Database: `mysql`" }
  /^-- [A-Z]/ { skip = own && / for table `(user|db|roles_mapping|[a-z]*_priv)`$/ }
  # The end of the dump, which sets the variables of the session back
  /^\/\*!40103 SET TIME_ZONE=@OLD/ { skip = 0 }'
LC_ALL=C awk "$rights_awk"' skip' <"$dump" >"$rights" || exit
{ definers=$(find_definers); } 3>&1 || exit
export definers

# A row of the dump can be larger than anything that a client has sent. The file outlasts a restore that is killed.
packet=/run/mariadb-restore.packet
[ -s $packet ] || client -BNe 'SELECT @@GLOBAL.max_allowed_packet' >$packet || exit
trap 'client -e "SET GLOBAL max_allowed_packet = $(cat $packet)" && rm $packet' EXIT
trap 'exit 1' HUP INT TERM
client -e 'SET GLOBAL max_allowed_packet = 1073741824' || exit
LC_ALL=C awk "$definer_awk$rights_awk"'
  function quoted(name) { gsub(/`/, "``", name); return "`" name "`" }
  BEGIN { for (count = split(ENVIRON["definers"], word, /[\t\n]/); count > 0; count -= 3) new[word[count - 2], word[count - 1]] = word[count] }
  skip { next }
  /^[C\/]/ && defines() && (user, host) in new { $0 = substr($0, 1, from - 1) quoted(user) "@" quoted(new[user, host]) substr($0, to) }
  { print }' <"$dump" | client || exit
move_definers || exit

# The dump has replaced the server's own tables with those of its version.
old=$(head -n 20 -- "$dump" | sed -n 's/^-- Server version.\([0-9]*\.[0-9]*\.\).*/\1/p')
case $(client -BNe 'SELECT @@version') in
  "$old"*) ;;
  *) suil_local_mariadb 'mysql_upgrade mariadb-upgrade' mariadb-upgrade --no-defaults --force --upgrade-system-tables --silent >/dev/null || exit ;;
esac
echo "Restored without users and rights. Apply the data to set them. Those of the dump are in $rights"
