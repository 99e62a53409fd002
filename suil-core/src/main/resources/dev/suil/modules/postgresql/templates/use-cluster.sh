# Points PostgreSQL clients at the running Debian cluster $cluster. Also used by the PostgreSQL resource types.
# shellcheck disable=SC2154,SC2015
# shellcheck shell=sh
unset PGHOSTADDR PGSERVICE PGCLUSTER PGUSER PGDATABASE
# The configuration may already have the next port, so the server's own record counts.
record=$(perl -MPgCommon -e 'print PgCommon::cluster_data_directory(@ARGV)' "${cluster%/*}" "${cluster#*/}")/postmaster.pid
{ read -r pid; read -r _; read -r _; read -r PGPORT; read -r PGHOST; } <"$record" &&
  read -r listener <"$PGHOST/.s.PGSQL.$PGPORT.lock" && [ "$listener" = "$pid" ] ||
  { echo "the PostgreSQL cluster $cluster is not running" >&2; exit 1; }
export PGHOST PGPORT PATH="/usr/lib/postgresql/${cluster%/*}/bin:$PATH"
