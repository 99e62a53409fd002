items:
  - {postgresql_database: shop, owner: shop}
  - {postgresql_database: shop, absent: yes}
edits: |
  postgresql_database: a, owner: (a|b), encoding: (UTF8|LATIN1), locale: (C|POSIX), extensions: (a|b), port: (1|2), create_closed: (no|yes)
  postgresql_database: a, absent: (no|yes), cluster: 15/(a|b)
  postgresql_database: a, absent: yes, remove_data: (no|yes)
host_edits: |
  postgresql_user: NAME_a ; postgresql_user: NAME_b ; postgresql_database: NAME, owner: NAME_(a|b), encoding: (UTF8|!LATIN1), locale: (C|!C.UTF-8), extensions: (citext|>[citext, hstore])
    before: postgresql_runs
  postgresql_database: NAME, port: (5433|>5432)
    before: postgresql_runs
  postgresql_database: NAME, cluster: 15/(second|>main), absent: (no|yes)
    before: postgresql_runs
    only: sql 5433 "SELECT datname FROM pg_database WHERE datname = 'NAME' AND false"; sql 5432 '\l NAME'
  postgresql_database: NAME, absent: yes, remove_data: (no|yes)
    before: postgresql_runs
  postgresql_database: NAME, create_closed: (no|yes)
    before: postgresql_runs
    only: sql 5432 "SELECT datname FROM pg_database WHERE datname = 'NAME'"
steps:
  - resources:
      - package: postgresql
      - postgresql_user: wiki_owner
      - postgresql_database: types wiki's
        owner: wiki_owner
        encoding: UTF-8
        locale: C.UTF-8
        extensions: [pg_trgm, earthdistance]
      - postgresql_database: types_port
        port: 5432
        create_closed: yes
    state: |
      runuser -u postgres -- psql -XAt -d "types wiki's" <<'END'
      SELECT datdba::regrole, pg_encoding_to_char(encoding), datcollate, datctype FROM pg_database WHERE datname = current_database();
      SELECT extname FROM pg_extension ORDER BY 1;
      SELECT datname FROM pg_database WHERE datname = 'types_port' AND NOT has_database_privilege('wiki_owner', oid, 'CONNECT');
      END
    expected: |
      wiki_owner|UTF8|C.UTF-8|C.UTF-8
      cube
      earthdistance
      pg_trgm
      plpgsql
      types_port
  - before: |
      runuser -u postgres -- psql -Xq -d "types wiki's" <<'END'
      ALTER DATABASE "types wiki's" OWNER TO postgres;
      DROP EXTENSION pg_trgm;
      CREATE EXTENSION hstore;
      CREATE TABLE pages (id int);
      END
    resources:
      - postgresql_database: types wiki's
        owner: wiki_owner
        locale: C.utf8
        extensions: pg_trgm
    state: |
      runuser -u postgres -- psql -XAt -d "types wiki's" <<'END'
      SELECT datdba::regrole FROM pg_database WHERE datname = current_database();
      SELECT extname FROM pg_extension ORDER BY 1;
      END
    expected: |
      wiki_owner
      cube
      earthdistance
      hstore
      pg_trgm
      plpgsql
  - resources:
      - postgresql_database: types wiki's
        absent: true
        remove_data: true
      - postgresql_database: types_port
        cluster: "{{ os.codename == 'bookworm' ? 15 : 17 }}/main"
        absent: true
      - postgresql_database: types_gone
        absent: true
      - postgresql_user: wiki_owner
        absent: true
    state: runuser -u postgres -- psql -XAt -c "SELECT datname FROM pg_database WHERE datname LIKE 'types%'"
    expected: ""
remains: |
  wiki_owner|UTF8|C.UTF-8|C.UTF-8
  cube
  earthdistance
  pg_trgm
  plpgsql
  types_port
