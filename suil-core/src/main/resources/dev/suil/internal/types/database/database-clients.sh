# The clients of database servers. $suil_psql and $suil_use_cluster hold scripts. See DatabaseServer.
# shellcheck disable=SC2154
# shellcheck shell=sh
suil_postgresql() {
  cd / || exit
  case $1 in
    */*) set -- "server=$1 cluster=$1; $suil_use_cluster$suil_psql" ;;
    *) set -- "server=$1; $suil_psql" ;;
  esac
  if [ "$(id -un)" = postgres ]; then sh -c "$1"; else suil_as postgres "$1"; fi
}
suil_mariadb() {
  client=$(command -v mariadb || command -v mysql)
  set -- "$client" --no-defaults --batch --skip-column-names --binary-mode --default-character-set=utf8mb4 \
    --init-command="SET SESSION sql_mode = ''"
  { said=$(suil_local_mariadb 'mysql mariadb-client' "$@" 2>&1 >&3) && status=0 || status=$?; } 3>&1
  # The client also prints the statement that failed, with the hash of a password.
  printf '%s\n' "$said" | sed -n '/^ERROR/s/[*][0-9A-F]\{40\}/*.../g; /^ERROR/p' >&2
  return "$status"
}
