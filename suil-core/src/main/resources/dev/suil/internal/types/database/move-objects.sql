-- Gives the role in suil.owner what the owner of the current database has in it.
-- REASSIGN OWNED would also move other databases and extensions, and refuses the role postgres.
-- An object that is a part of another one, such as the sequence of a column, follows it.
-- The function of an event trigger stays, because it also runs for superusers.
SET LOCAL search_path = pg_catalog, pg_temp;
WITH objects(catalog, id, owner) AS (
  SELECT tableoid, oid, nspowner FROM pg_namespace
  UNION ALL SELECT tableoid, oid, relowner FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND NOT (relkind = 'S'
    AND EXISTS (SELECT FROM pg_depend WHERE classid = pg_class.tableoid AND objid = pg_class.oid AND deptype = 'a'))
  UNION ALL SELECT tableoid, oid, typowner FROM pg_type
  UNION ALL SELECT tableoid, oid, proowner FROM pg_proc WHERE oid NOT IN (SELECT evtfoid FROM pg_event_trigger)
  UNION ALL SELECT tableoid, oid, oprowner FROM pg_operator
  UNION ALL SELECT tableoid, oid, opcowner FROM pg_opclass
  UNION ALL SELECT tableoid, oid, opfowner FROM pg_opfamily
  UNION ALL SELECT tableoid, oid, collowner FROM pg_collation
  UNION ALL SELECT tableoid, oid, conowner FROM pg_conversion
  UNION ALL SELECT tableoid, oid, dictowner FROM pg_ts_dict
  UNION ALL SELECT tableoid, oid, cfgowner FROM pg_ts_config
  UNION ALL SELECT tableoid, oid, stxowner FROM pg_statistic_ext
  UNION ALL SELECT tableoid, oid, srvowner FROM pg_foreign_server
  UNION ALL SELECT tableoid, oid, pubowner FROM pg_publication WHERE NOT puballtables
  UNION ALL SELECT 'pg_largeobject'::regclass::oid, oid, lomowner FROM pg_largeobject_metadata)
SELECT format('ALTER %s %s OWNER TO %I',
    CASE WHEN catalog = 'pg_proc'::regclass THEN 'routine' ELSE replace(type, 'statistics object', 'statistics') END,
    identity, current_setting('suil.owner'))
  FROM objects, pg_identify_object(catalog, id, 0)
  WHERE owner = (SELECT datdba FROM pg_database WHERE datname = current_database())
  -- The server's own objects have the IDs below 16384.
  AND (id >= 16384 OR owner >= 16384 OR type = 'large object')
  AND coalesce(schema, CASE type WHEN 'schema' THEN name END, '') !~ '^pg_(temp|toast)'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i')) \gexec
