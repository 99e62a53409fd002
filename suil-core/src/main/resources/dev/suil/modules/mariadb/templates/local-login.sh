# Runs a client for the MariaDB server of this host. Also used by the MariaDB resource types.
# shellcheck shell=sh
suil_option() { printf '%s\n' "$2" | sed -n "s/^--$1=//p" | tail -n 1; }
# Arguments: the option groups from which the login is read, then the client with its options.
suil_local_mariadb() (
  unset MYSQL_HOST MARIADB_HOST MYSQL_TCP_PORT MYSQL_UNIX_PORT
  socket=$(suil_option socket "$(HOME=/nonexistent my_print_defaults --mysqld)")
  [ -S "$socket" ] || socket=$(suil_option socket "$(HOME=/nonexistent my_print_defaults client client-server)")
  # shellcheck disable=SC2086 # a list of groups
  login=$(my_print_defaults client client-server client-mariadb $1) || :
  shift
  user=$(suil_option user "$login") password=$(suil_option password "$login")
  [ -z "$password" ] || export MYSQL_PWD="$password"
  here() { "$@" --host=localhost --protocol=socket ${socket:+"--socket=$socket"}; }
  # Another user may be meant for another server.
  if [ "${user:-root}" != root ]; then
    ! here "$(command -v mariadb || command -v mysql)" --no-defaults --user=root </dev/null 2>/dev/null || user=root
  fi
  here "$@" ${user:+"--user=$user"}
)
