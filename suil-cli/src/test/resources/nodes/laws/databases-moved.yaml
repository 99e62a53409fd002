steps:
  - role:
      modules: [postgresql, mariadb]
      postgresql: &postgresql {databases: {shop: {}}}
      mariadb: &mariadb {databases: {shop: {}}}
    holds: |
      test -e /root/filled || {
        mariadb shop -e 'CREATE TABLE t AS SELECT 7 AS id'
        runuser -u postgres -- psql shop -c 'CREATE TABLE t AS SELECT 7 AS id'
        touch /root/filled
      }
      test "$(mariadb shop -Ne 'SELECT id FROM t') $(runuser -u postgres -- psql shop -tAc 'SELECT id FROM t')" = '7 7'
  - role: &moved
      modules: [postgresql, mariadb]
      postgresql: {<<: *postgresql, settings: {data_directory: /srv/pg}}
      mariadb: {<<: *mariadb, settings: {datadir: /srv/mysql}}
    exit: 1
    says: [PostgreSQL leaves its databases behind, MariaDB leaves its databases behind]
  - reviewed: yes
    exit: 1
    says: [data_directory has no cluster]
  - before: install -d -o mysql /home/tmp
    role: {modules: [postgresql, mariadb], postgresql: *postgresql, mariadb: {<<: *mariadb, settings: {tmpdir: /home/tmp}}}
    exit: 1
    says: [cannot reach /home/tmp]
  # cp -a puts the copy below a folder that exists.
  - before: |
      systemctl stop mariadb postgresql 'postgresql@*'
      mkdir /srv/mysql /srv/pg
      cp -a /var/lib/mysql /srv/mysql/data
      cp -a /var/lib/postgresql/*/main /srv/pg
    role: *moved
    exit: 1
    plan: [PostgreSQL leaves its databases behind, MariaDB leaves its databases behind]
    works: systemctl start mariadb postgresql
  - before: |
      systemctl stop mariadb postgresql 'postgresql@*'
      cp -aT /var/lib/mysql /srv/mysql
      cp -aT /var/lib/postgresql/*/main /srv/pg
    role: *moved
    hides: [leaves its databases]
  # The old folders still have an older copy.
  - before: |
      test "$(mariadb -Ne 'SELECT @@datadir') $(runuser -u postgres -- psql -tAc 'SHOW data_directory')" = '/srv/mysql/ /srv/pg'
      systemctl stop mariadb postgresql 'postgresql@*'
    role: {modules: [postgresql, mariadb], postgresql: *postgresql, mariadb: *mariadb}
    exit: 1
    says: [they are in /srv/pg, they are in /srv/mysql]
