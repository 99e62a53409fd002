# A new host whose servers have their data in other folders, and on other ports, from the start.
steps:
  - role:
      modules: [restic, postgresql, mariadb, prometheus]
      postgresql: {databases: {shop: {}}, settings: {data_directory: /data/pg/, port: 5433}}
      mariadb: {databases: {shop: {}}, settings: {datadir: /data/mysql/, port: 3307}}
      prometheus: {listen: "127.0.0.1:9091", options: {storage.tsdb.path: /data/metrics/}}
      restic: {repository: /var/backup, password: only for this test, paths: !replace [/opt]}
    hides: [leaves its, history, pid file is invalid]
    holds: |
      test "$(mariadb -Ne 'SELECT @@datadir, @@port')" = "$(printf '/data/mysql/\t3307')"
      test "$(runuser -u postgres -- psql -p 5433 shop -tAc 'SHOW data_directory')" = /data/pg
      timeout 30 sh -c 'until test -d /data/metrics/wal; do sleep 1; done'
      systemctl start restic-backup
