packages: [postgresql]
steps:
  - role:
      modules: [postgresql]
      postgresql:
        users: {old: {password: word}, new: {password: word}, report: {password: word, privileges: {shop: read}}}
        databases: {shop: {extensions: [citext]}, other: {owner: old}}
        access: [host all all 127.0.0.0/8 scram-sha-256]
  # The first owner is postgres, whose objects REASSIGN OWNED cannot move.
  - before: |
      cat >/usr/local/bin/as <<'END'
      #!/bin/sh
      PGPASSWORD=word exec psql -XAtq -h 127.0.0.1 -U "$1" "$2" -c "$3"
      END
      chmod +x /usr/local/bin/as
      as old other 'CREATE TABLE own ()'
      runuser -u postgres -- psql -v ON_ERROR_STOP=1 shop <<'END'
      CREATE SCHEMA "my schema";
      CREATE TYPE mood AS ENUM ('fine');
      CREATE TYPE pair AS (a int, b int);
      CREATE TYPE span AS RANGE (subtype = float8);
      CREATE DOMAIN amount AS int;
      CREATE SEQUENCE numbers;
      CREATE TABLE orders (id serial PRIMARY KEY, n int GENERATED ALWAYS AS IDENTITY, name citext);
      CREATE TABLE "my schema".parts (n int) PARTITION BY RANGE (n);
      CREATE TABLE "my schema".rest PARTITION OF "my schema".parts DEFAULT;
      CREATE VIEW recent AS TABLE orders;
      CREATE MATERIALIZED VIEW saved AS TABLE orders;
      CREATE STATISTICS counts ON id, n FROM orders;
      CREATE FUNCTION plus(int) RETURNS int LANGUAGE sql AS 'SELECT $1 + 1';
      CREATE AGGREGATE tally(*) (sfunc = plus, stype = int);
      CREATE OPERATOR +# (rightarg = int, function = plus);
      CREATE PROCEDURE work() LANGUAGE sql AS '';
      CREATE PUBLICATION news FOR TABLE orders;
      CREATE TEXT SEARCH CONFIGURATION words (COPY = english);
      SELECT lo_create(7);
      END
    role:
      modules: [postgresql]
      postgresql:
        users: {old: {password: word}, new: {password: word}, report: {password: word, privileges: {shop: read}}}
        databases: {shop: {owner: old}, other: {owner: old}}
    plan: [old gets the tables and other objects that postgres owns in the database shop]
    holds: as old shop 'INSERT INTO orders DEFAULT VALUES'
  - role:
      modules: [postgresql]
      postgresql: &moved
        users:
          old: {password: word, privileges: {shop: read}}
          new: {password: word}
          report: {password: word, privileges: {shop: read}}
        databases: {shop: {owner: new}, other: {owner: old}}
        access: [host all report 127.0.0.9/32 reject, host shop all 127.0.0.0/8 scram-sha-256, host all report 127.0.0.0/8 reject]
    hides: [warning]
    holds: |
      as new shop 'BEGIN; INSERT INTO orders DEFAULT VALUES; SELECT lo_unlink(7); DROP PUBLICATION news; DROP STATISTICS counts;
        DROP TEXT SEARCH CONFIGURATION words; DROP OPERATOR +# (NONE, int); DROP AGGREGATE tally(*); DROP ROUTINE plus, work;
        DROP VIEW recent; DROP MATERIALIZED VIEW saved; DROP TABLE "my schema".rest; DROP SCHEMA "my schema" CASCADE;
        DROP TYPE mood, pair, span, amount; DROP SEQUENCE numbers; ROLLBACK'
      as new shop "SELECT proowner::regrole FROM pg_proc WHERE proname = 'citext_eq'" | grep -x postgres
      as old shop 'DELETE FROM orders' 2>&1 | grep 'permission denied'
      as old shop 'TABLE orders'
      as report shop 'TABLE orders'
      as report other 'SELECT 1' 2>&1 | grep 'rejects connection'
      as old other 'BEGIN; CREATE SCHEMA more; DROP TABLE own; ROLLBACK'
      ! grep '::1/128 reject' /etc/postgresql/*/main/pg_hba.conf
  - role:
      modules: [postgresql]
      postgresql:
        <<: *moved
        access: ["host all all ::/64 scram-sha-256", "hostssl shop report 0::1/128 reject", host all all 127.0.0.0 255.0.0.0 md5,
                 host all report 127.0.0.1/32 reject, host replication all 127.0.0.1/32 reject, host all report 126.0.0.0/7 reject]
    plan:
      - "'hostssl shop report 0::1/128 reject' comes after 'host all all ::/64 scram-sha-256'"
      - "'host all report 127.0.0.1/32 reject' comes after 'host all all 127.0.0.0 255.0.0.0 md5'"
    hides: ["replication all 127.0.0.1/32 reject' comes", "126.0.0.0/7 reject' comes"]
    exit: 1
  # A hidden line that the host has already blocks no other change.
  - before: printf 'host all all all md5\nhost all old ::1/128 reject\n' >>"$(echo /etc/postgresql/*/main/pg_hba.conf)"
    role: {modules: [postgresql], postgresql: {<<: *moved, access: [host all all all md5, "host all old ::1/128 reject"]}}
    says: [each reject in pg_hba.conf has an effect]
    holds: as old shop 'TABLE orders'
