pasts:
  - mariadb-in-use
  - mariadb-old-accounts
  - mariadb-moved-data
  - mariadb-later-file
  - mariadb-my-cnf
  - loopback-port-in-use
works: test "$(mariadb --no-defaults -ureport -preport -BNe 'SELECT pay FROM hr.staff')" = 7
steps:
  - role:
      modules: [mariadb]
      mariadb:
        users:
          strong: {password: new-secret}
          report: {password: report, privileges: {"*.*": "SELECT, REPLICA MONITOR, READ_ONLY ADMIN, SHOW SCHEMAS"}}
        settings:
          report_password: 'ab#c\nd "e"'
          report_user: "'quoted #1'"
          max_allowed_packet: 33554432
          sql_mode: no_zero_date,ansi_quotes
    holds: |
      as() { mariadb --no-defaults -BNre "$@"; }
      test "$(as 'SELECT @@report_password, @@report_user' | tr '\t' /)" = 'ab#c\nd "e"/quoted #1'
      as 'SHOW GRANTS' -ustrong -pnew-secret | grep ed25519
      as 'SHOW SLAVE STATUS' -h127.0.0.1 -ureport -preport
      ! as 'SHOW GRANTS' -ureport -preport | grep 'GRANT OPTION'
  # report keeps its password when it leaves the data.
  - files: {data/common.yaml: "deployment: {prune: no}"}
    role: {modules: [mariadb], mariadb: {settings: {max_connections: 99}}}
    exit: 1
    says: [max_connections, 99-tuning.cnf]
  - role: {modules: [mariadb], mariadb: {settings: {port: 7001}}}
    exit: 1
    says: [Address already in use]
