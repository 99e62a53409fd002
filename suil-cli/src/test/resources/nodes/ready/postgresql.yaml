works: |
  as() { PGPASSWORD=$2 psql -XAtq -h "$3" -U "$1" shop -c "$4"; }
  as shop change-me 127.0.0.1 'CREATE TABLE IF NOT EXISTS orders (id int); TRUNCATE orders; INSERT INTO orders VALUES (7)'
  test "$(as report change-me-too 127.0.0.1 'SELECT id FROM orders')" = 7
  ! as report change-me-too 127.0.0.1 'DELETE FROM orders' || exit 1
  ! as shop wrong 127.0.0.1 'SELECT 1' || exit 1
  ! as shop change-me "$(hostname -I | cut -d' ' -f1)" 'SELECT 1' || exit 1
change:
  postgresql:
    users:
      shop: {password: another}
      report: {absent: yes}
    databases:
      shop: {owner: shop, extensions: [pg_trgm, hstore]}
    settings:
      shared_buffers: 64MB
      work_mem: 8MB
    allow: [198.18.0.0/15]
then: |
  as() { PGPASSWORD=$2 psql -XAtq -h "$(hostname -I | cut -d' ' -f1)" -U "$1" shop -c "$3"; }
  test "$(as shop another 'SELECT id FROM orders')" = 7
  test "$(as shop another "SELECT current_setting('shared_buffers'), current_setting('work_mem'), ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()")" = '64MB|8MB|t'
  ! PGSSLMODE=disable as shop another 'SELECT 1' || exit 1
  ! as report change-me-too 'SELECT 1' || exit 1
service: postgresql
left: [postgresql_user shop, postgresql_database shop]
