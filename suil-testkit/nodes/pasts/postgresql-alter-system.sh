# After postgresql-in-use: ALTER SYSTEM has set work_mem, and max_connections in the usual way of writing it.
# shellcheck shell=sh
runuser -u postgres -- psql -q --cluster "$(ls /etc/postgresql)/main" -c "ALTER SYSTEM SET work_mem = '1MB'" \
  -c 'ALTER SYSTEM SET max_connections = 100' -c 'SELECT pg_reload_conf()'
