# Restores the output of `mariadb-dump --all-databases` without its users and rights, which may have been revoked since.
# shellcheck shell=sh
[ $# = 1 ] || { echo "usage: $0 DUMP" >&2; exit 2; }
tail -n 9 -- "$1" | grep -aq '^-- Dump completed' ||
  { echo "$1 is not a complete dump of mariadb-dump. Nothing was restored" >&2; exit 1; }
umask 077
export rights=/var/backups/mariadb-rights.sql
mkdir -p /var/backups && : >"$rights" || exit
client() { suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults --max-allowed-packet=1G "$@"; }
# A row of the dump can be larger than anything that a client has sent.
packet=$(client -BNe 'SELECT @@GLOBAL.max_allowed_packet; SET GLOBAL max_allowed_packet = 1073741824') || exit
trap 'client -e "SET GLOBAL max_allowed_packet = $packet"' EXIT
trap 'exit 1' HUP INT TERM
LC_ALL=C awk '
  /^-- Current Database: / { own = $0 == "-- Current Database: `mysql`" }
  /^-- [A-Z]/ { skip = own && / for table `(user|db|roles_mapping|[a-z]*_priv)`$/ }
  # The end of the dump, which sets the variables of the session back
  /^\/\*!40103 SET TIME_ZONE=@OLD/ { skip = 0 }
  skip { print >>ENVIRON["rights"]; next }
  { print }' <"$1" | client || exit
echo "Restored without users and rights. Apply the data to set them. Those of the dump are in $rights"
