-- Defines `missing`: the statements that correct a role's privileges in this database. See PostgresqlPrivileges.
-- `wanted` lists privileges in alphabetical order. Extensions grant the privileges on their own objects.
WITH role AS (
  SELECT oid, rolname FROM pg_authid WHERE rolname = @role@
), relations AS (
  SELECT pg_class.oid, relkind, relowner, relacl
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND nspname !~ '^(pg_|information_schema$)'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
), present(thing, owner, acl, wanted) AS (
  SELECT 'DATABASE ' || quote_ident(datname), datdba, datacl, '@database@'
    FROM pg_database WHERE datname = current_database()
  UNION ALL
  SELECT 'SCHEMA ' || quote_ident(nspname), nspowner, nspacl, '@schemas@'
    FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_namespace'::regclass AND objid = pg_namespace.oid AND deptype = 'e')
  UNION ALL
  SELECT CASE relkind WHEN 'S' THEN 'SEQUENCE ' ELSE 'TABLE ' END || oid::regclass, relowner, relacl,
    CASE relkind WHEN 'S' THEN '@sequences@' ELSE '@tables@' END
    FROM relations
), others(thing, owner, acl) AS (
  -- No level grants these, so only `none` removes them.
  SELECT 'ROUTINE ' || oid::regprocedure, proowner, proacl FROM pg_proc WHERE proacl IS NOT NULL
  UNION ALL SELECT 'TYPE ' || oid::regtype, typowner, typacl FROM pg_type WHERE typacl IS NOT NULL
  UNION ALL SELECT 'LANGUAGE ' || quote_ident(lanname), lanowner, lanacl FROM pg_language
  UNION ALL SELECT 'LARGE OBJECT ' || oid, lomowner, lomacl FROM pg_largeobject_metadata WHERE lomacl IS NOT NULL
  UNION ALL SELECT 'FOREIGN SERVER ' || quote_ident(srvname), srvowner, srvacl FROM pg_foreign_server
  UNION ALL SELECT 'FOREIGN DATA WRAPPER ' || quote_ident(fdwname), fdwowner, fdwacl FROM pg_foreign_data_wrapper
), kinds(letter, thing, wanted) AS (
  VALUES ('n', 'SCHEMAS', '@schemas@'), ('S', 'SEQUENCES', '@sequences@'), ('r', 'TABLES', '@tables@'),
    ('f', 'ROUTINES', NULL), ('T', 'TYPES', NULL), ('L', 'LARGE OBJECTS', NULL)
), owners AS (
  SELECT DISTINCT owner FROM present WHERE thing NOT LIKE 'SCHEMA %'
), every(prefix, part, thing, owner, acl, wanted) AS (
  SELECT '', '', thing, owner, acl, wanted FROM present
  UNION ALL
  SELECT '', '', thing, owner, acl, '' FROM others WHERE @none@
  UNION ALL
  SELECT '', format(' (%I)', attname), 'TABLE ' || oid::regclass, relowner, attacl, ''
    FROM relations JOIN pg_attribute ON attrelid = oid WHERE attacl IS NOT NULL AND NOT attisdropped
  UNION ALL
  -- What the owners add later.
  SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s ', owner::regrole), '', thing, owner, defaclacl, wanted
    FROM owners JOIN kinds ON wanted IS NOT NULL
    LEFT JOIN pg_default_acl ON defaclrole = owner AND defaclnamespace = 0 AND defaclobjtype::text = letter
  UNION ALL
  -- Defaults for one schema or of another role may give less than the level, but not more.
  SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s', defaclrole::regrole,
      'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace || ' '), '', thing, defaclrole, defaclacl,
    (SELECT coalesce(string_agg(privilege_type, ', ' ORDER BY privilege_type), '') FROM aclexplode(defaclacl), role
      WHERE grantee = role.oid AND privilege_type = ANY (string_to_array(wanted, ', ')))
    FROM pg_default_acl JOIN kinds ON defaclobjtype::text = letter AND (wanted IS NOT NULL OR @none@)
    WHERE defaclnamespace <> 0 OR wanted IS NULL OR defaclrole NOT IN (SELECT owner FROM owners)
), wrong AS (
  SELECT every.*, role.* FROM every, role
    WHERE owner <> role.oid AND wanted <> (
      SELECT coalesce(string_agg(DISTINCT privilege_type || CASE WHEN is_grantable THEN '*' ELSE '' END, ', '
        ORDER BY privilege_type || CASE WHEN is_grantable THEN '*' ELSE '' END), '')
      FROM aclexplode(acl) WHERE grantee = role.oid)
), missing(step, revoking, granting, losers) AS (
  -- Only the role that has granted a privilege can revoke it.
  SELECT DISTINCT 1,
    format('SET ROLE %s; REVOKE %s%s ON %s FROM %I CASCADE; RESET ROLE', grantor::regrole, privilege_type, part, thing, rolname),
    NULL, NULL::text[]
    FROM wrong, aclexplode(acl) WHERE grantee = oid AND grantor <> owner
  UNION ALL
  SELECT 2, format('%sREVOKE ALL%s ON %s FROM %I CASCADE', prefix, part, thing, rolname),
    CASE WHEN wanted <> '' THEN format('%sGRANT %s ON %s TO %I', prefix, wanted, thing, rolname) END,
    ARRAY(SELECT CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END FROM aclexplode(acl) WHERE grantor = oid)
    FROM wrong
)
