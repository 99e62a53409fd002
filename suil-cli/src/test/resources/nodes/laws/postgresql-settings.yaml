pasts:
  - postgresql-in-use
  - postgresql-two-clusters
  - postgresql-moved-data
  - postgresql-alter-system
  - loopback-port-in-use
works: |
  test "$(runuser -u postgres -- psql -p 5433 -Atc 'SELECT pay FROM staff' hr)" = 7
  runuser -u postgres -- psql -p 5432 -c 'TABLE t' old
steps:
  # The default port belongs to the other cluster.
  - role: {modules: [postgresql]}
    plan: [port 5433 closes]
    exit: 1
    says: [Port conflict]
  - role:
      modules: [postgresql]
      postgresql:
        users: {shop: {password: secret}}
        databases: {shop: {owner: shop}, old: {absent: yes, remove_data: yes}}
        settings: {port: 5433, max_connections: 100, archive_mode: on, archive_command: 'find a\bc -name \*.tmp -exec echo ''#'' \;'}
    # shop keeps its password when it leaves the data.
    files: {data/common.yaml: "deployment: {prune: no}"}
    before: sed -i 's/^auto/manual/' /etc/postgresql/*/main/start.conf
    plan: [the database old in PostgreSQL, is dropped]
    holds: |
      as() { PGPASSWORD=secret psql -XAt -h 127.0.0.1 -p 5433 -U shop shop -c "$1"; }
      test "$(as "SELECT count(*) FROM pg_database WHERE datname = 'old'")" = 0
      test "$(runuser -u postgres -- psql -p 5433 -Atc 'SHOW archive_command')" = "find a\\bc -name \\*.tmp -exec echo '#' \\;"
  - role: {modules: [postgresql], postgresql: {settings: {port: 5433, work_mem: 64MB}}}
    exit: 1
    says: [ALTER SYSTEM RESET work_mem]
  - role: {modules: [postgresql], postgresql: {settings: {port: 5433, shared_preload_libraries: pg_cron}}}
    exit: 1
    says: ['could not access file "pg_cron"']
  - role: {modules: [postgresql], postgresql: {settings: {port: 5433}, access: [hostssl all all 192.0.2.1 scram-sha-256]}}
    exit: 1
    says: ["pg_hba.conf, line 3: invalid IP mask"]
  # The server starts with one of its two addresses.
  - role: {modules: [postgresql], postgresql: {settings: {port: 7001}}}
    exit: 1
    says: [Address already in use]
