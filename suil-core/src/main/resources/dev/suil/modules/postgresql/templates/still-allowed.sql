SELECT format('%s can still use %s in %s: it is the owner, or has the privilege through PUBLIC or a role',
    rolname, min(c.oid::regclass::text), current_database())
  FROM pg_roles r, pg_class c
  WHERE rolname = :'role' AND c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f')
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
  AND has_database_privilege(r.oid, current_database(), 'CONNECT') AND has_schema_privilege(r.oid, relnamespace, 'USAGE')
  AND (has_any_column_privilege(r.oid, c.oid, 'SELECT, INSERT, UPDATE') OR has_table_privilege(r.oid, c.oid, 'DELETE, TRUNCATE'))
  GROUP BY rolname
