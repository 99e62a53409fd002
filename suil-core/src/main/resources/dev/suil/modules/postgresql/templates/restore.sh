# Restores the output of `pg_dumpall --clean` without its logins and rights, which may have been revoked since.
# shellcheck shell=sh
[ $# = 1 ] || { echo "usage: $0 DUMP" >&2; exit 2; }
tail -n 9 -- "$1" | grep -aq '^-- PostgreSQL database cluster dump complete' ||
  { echo "$1 is not a complete dump of pg_dumpall. Nothing was restored" >&2; exit 1; }
umask 077
export rights=/var/backups/postgresql-rights.sql
mkdir -p /var/backups && : >"$rights" || exit
# A role that only the dump has may own tables, so it comes back, but cannot log in.
LC_ALL=C awk '
  function skip() { print >>ENVIRON["rights"] }
  rows { rows = $0 != "\\."; print; next }
  /^\\connect / { databases = 1; acl = 0; skip() }
  !databases && /^DROP ROLE / { next }
  !databases && /^CREATE ROLE / { print "DO $role$BEGIN " $0 " EXCEPTION WHEN duplicate_object THEN END$role$;"; next }
  !databases && /^(ALTER ROLE ("([^"]|"")*"|[^ ]*) WITH|GRANT) / { skip(); next }
  /^-- PostgreSQL database dump$/ { objects = 0 }
  # Applications may have connected to the empty databases.
  !objects && /^DROP DATABASE / { sub(/;$/, " WITH (FORCE);") }
  /^-- (Data for )?Name: .*; Type: / {
    objects = 1; data = /^-- Data/; acl = /; Type: (DEFAULT )?ACL; /; owner = $0; sub(/.*; Owner: /, "", owner)
  }
  data && /^COPY / { rows = 1 }
  acl && /^(ALTER DEFAULT PRIVILEGES .* )?GRANT / {
    to = $0; sub(/.* TO /, "", to); sub(/( WITH GRANT OPTION)?;$/, "", to); gsub(/"/, "", to)
    if (to != owner && to != "PUBLIC" && to !~ /^pg_/) { skip(); next }
  }
  { print }' <"$1" |
  (cd / && runuser -u postgres -- /usr/local/bin/with-postgresql psql -Xq -v ON_ERROR_STOP=1 -o /dev/null) || exit
echo "Restored without passwords and rights. Apply the data to set them. Those of the dump are in $rights"
