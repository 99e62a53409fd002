# Restores the output of `pg_dumpall --clean` without its logins and rights, which may have been revoked since.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $dump, $check, $entrance
[ -z "$check" ] || exit 0
umask 077
export rights=/var/backups/postgresql-rights.sql
mkdir -p /var/backups && : >"$rights" || exit

needed tablespace | while IFS= read -r folder; do
  [ -e "$folder" ] || install -d -o postgres -g postgres -m 700 "$folder" || exit
done || exit
# The dump drops each of these two while it is connected to the other. A limit of -2 marks an interrupted drop.
ask <<'END' || exit
UPDATE pg_database SET datistemplate = false WHERE datname = 'template1' AND datconnlimit = -2;
SELECT 'DROP DATABASE ' || datname FROM pg_database WHERE datname IN ('postgres', 'template1') AND datconnlimit = -2 \gexec
SELECT format('CREATE DATABASE %s TEMPLATE template0 IS_TEMPLATE %s', name, (name = 'template1')::text)
  FROM unnest('{postgres,template1}'::name[]) name WHERE name NOT IN (SELECT datname FROM pg_database) \gexec
END

# A role that only the dump has may own tables, so it comes back, but cannot log in.
collations=$(needed collation) LC_ALL=C awk '
  function skip() { print >>ENVIRON["rights"] }
  function named(column, name) { gsub(/\047/, "&&", name); return " WHERE quote_ident(" column ") = \047" name "\047" }
  rows { rows = $0 != "\\."; print; next }
  /^\\connect / { databases = 1; acl = 0; skip() }
  !databases && /^DROP ROLE / { next }
  !databases && /^CREATE ROLE / { print "DO $role$BEGIN " $0 " EXCEPTION WHEN duplicate_object THEN END$role$;"; next }
  !databases && match($0, /^ALTER ROLE ("([^"]|"")*"|[^ ]*) WITH /) {
    role = substr($0, 12, RLENGTH - 17); rest = substr($0, RLENGTH)
    if (match(rest, / CONNECTION LIMIT [0-9]+/))
      print "UPDATE pg_authid SET rolconnlimit = " substr(rest, RSTART + 18, RLENGTH - 18) named("rolname", role) " AND rolconnlimit = -1;"
    skip(); next
  }
  !databases && /^GRANT / { skip(); next }
  /^-- PostgreSQL database dump$/ { objects = 0; imported = 0 }
  # Applications may have connected to the empty databases.
  !objects && /^DROP DATABASE / {
    name = $0; sub(/^DROP DATABASE (IF EXISTS )?/, "", name); sub(/;$/, "", name)
    print "UPDATE pg_catalog.pg_database SET datistemplate = false" named("datname", name) ";"
    sub(/;$/, " WITH (FORCE);")
  }
  /^-- (Data for )?Name: .*; Type: / {
    objects = 1; data = /^-- Data/; acl = /; Type: (DEFAULT )?ACL; /; owner = $0; sub(/.*; Owner: /, "", owner)
    # A new database has only the collations of the locales that the host had when it got the server.
    if (ENVIRON["collations"] ~ /_/ && !/; Type: (DATABASE|COMMENT|ACL|DATABASE PROPERTIES); / && !imported++)
      print "SELECT pg_catalog.pg_import_system_collations(\047pg_catalog\047);"
  }
  data && /^COPY / { rows = 1 }
  acl && /^(ALTER DEFAULT PRIVILEGES .* )?GRANT / {
    to = $0; sub(/.* TO /, "", to); sub(/( WITH GRANT OPTION)?;$/, "", to); gsub(/"/, "", to)
    if (to != owner && to != "PUBLIC" && to !~ /^pg_/) { skip(); next }
  }
  { print }' <"$dump" | client -d postgres -o /dev/null || exit
echo "Restored without passwords and rights. Apply the data to set them. Those of the dump are in $rights"
