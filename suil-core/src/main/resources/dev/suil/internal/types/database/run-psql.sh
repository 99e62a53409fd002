# Runs the SQL on standard input, as the user postgres. $server is a port, a cluster, or empty. See DatabaseServer.
# shellcheck disable=SC2154
# shellcheck shell=sh
unset PGHOSTADDR PGSERVICE PGUSER
case ${PGHOST:-} in
  /*) ;;
  '' | localhost | 127.0.0.1 | ::1) unset PGHOST ;;
  *) unset PGHOST PGPORT ;;
esac
case $server in
  '' | */*) ;;
  *) unset PGCLUSTER; export PGPORT="$server" ;;
esac
PGOPTIONS='-c standard_conforming_strings=on -c lc_messages=C' psql -XqAtw -v ON_ERROR_STOP=1 -d postgres
