# After mariadb-in-use: the .my.cnf of root names another server, and changes how results are shown.
# shellcheck shell=sh
printf '%s\n' '[client]' host=127.0.0.1 port=3307 user=far password=far '[mysql]' table verbose \
  '[mysqld]' max_allowed_packet=1M >/root/.my.cnf
