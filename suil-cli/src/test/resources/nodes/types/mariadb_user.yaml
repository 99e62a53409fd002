items:
  - {mariadb_user: shop}
edits: |
  mariadb_user: a@localhost, password: (a|b), privileges: {a.*: (SELECT|INSERT)}, revoke: (no|yes)
  mariadb_user: a@localhost, (password: a|absent: yes)
  mariadb_user: a@192.0.2.1, replaced_by: (192.0.2.%|192.0.%)
host_edits: |
  mariadb_user: NAME@localhost, password: (a|b), privileges: {shop.*: (SELECT|INSERT)}, revoke: (no|yes)
    before: mariadb_runs
  mariadb_user: NAME@localhost, (password: a|absent: yes)
    before: mariadb_runs
  mariadb_user: NAME@192.0.2.1, password: a, (revoke: no|replaced_by: localhost)
    before: mariadb_runs
before_example: |
  apt-get install -y -q mariadb-server
steps:
  - resources:
      - package: mariadb-server
      - mariadb_database: my_types
      - mariadb_user: types_shop
        revoke: no
        password: it's "secret" \n
        privileges:
          my_types.*: ALL
      - mariadb_user: types_monitor@127.0.0.%
        password: s3cret
        privileges:
          "*.*": PROCESS, REPLICATION CLIENT
          my_types.*: SELECT, GRANT OPTION
      - mariadb_user: daemon
    state: |
      mariadb -utypes_shop -p'it'\''s "secret" \n' -BN my_types -e 'CREATE TABLE t (id int); SELECT count(*) FROM t'
      mariadb -h127.0.0.1 -utypes_monitor -ps3cret -BN my_types -e 'SELECT count(*) FROM t'
      runuser -u daemon -- mariadb -BN -e 'SELECT current_user()'
      mariadb -udaemon 2>&1 | cut -d ' ' -f 1
      mariadb -BNr -e 'SHOW GRANTS FOR types_monitor@`127.0.0.%`' | sed 's/ TO .*WITH/ WITH/; s/ TO .*//; s/BINLOG MONITOR/REPLICATION CLIENT/'
    expected: |
      0
      0
      daemon@localhost
      ERROR
      GRANT PROCESS, REPLICATION CLIENT ON *.*
      GRANT SELECT ON `my\_types`.* WITH GRANT OPTION
  - before: |
      mariadb <<'END'
      SET PASSWORD FOR types_shop@localhost = PASSWORD('changed');
      REVOKE INSERT ON `my\_types`.* FROM types_shop@localhost;
      GRANT ALL ON other.* TO types_shop@localhost;
      GRANT ALL ON *.* TO types_monitor@'127.0.0.%';
      END
    resources:
      - mariadb_user: types_shop
        password: "*D027AD51A51AEC3438576BE6B74D8DAEF904D8F1"
        privileges:
          my_types.*: ALL
      - mariadb_user: types_monitor@127.0.0.%
        privileges:
          my_types.t: INSERT, SELECT
      - mariadb_user: daemon
        password: s3cret
      - mariadb_user: root
        password: s3cret
    state: |
      mariadb -utypes_shop -p'pässwörd €' --default-character-set=utf8mb4 -BNr -e 'SHOW GRANTS' | sed 's/ TO .*//'
      mariadb -BNr -e 'SHOW GRANTS FOR types_monitor@`127.0.0.%`' | sed 's/ TO .*//'
      mariadb -udaemon -ps3cret -BN -e 'SELECT current_user()'
      runuser -u daemon -- mariadb -BN -e 'SELECT current_user()'
      runuser -u daemon -- mariadb -uroot -ps3cret -BN -e 'SELECT current_user()'
    expected: |
      GRANT USAGE ON *.*
      GRANT ALL PRIVILEGES ON `my\_types`.*
      GRANT USAGE ON *.*
      GRANT SELECT, INSERT ON `my_types`.`t`
      daemon@localhost
      daemon@localhost
      root@localhost
  - resources:
      - mariadb_user: [types_shop, types_monitor@127.0.0.%, daemon, types_gone, "@localhost"]
        absent: true
      - mariadb_user: types_shop@192.0.2.1
        replaced_by: [localhost]
      - mariadb_database: my_types
        absent: true
        remove_data: true
    state: mariadb -BN -e "SELECT User FROM mysql.user WHERE User LIKE 'types%'"
    expected: ""
remains: |
  0
  0
  daemon@localhost
  ERROR
  GRANT PROCESS, REPLICATION CLIENT ON *.*
  GRANT SELECT ON `my\_types`.* WITH GRANT OPTION
