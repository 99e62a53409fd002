-- Continues missing-privileges.sql, and defines `held`: the privileges of the level that the role has in the form in
-- which suil grants them. Hosts store the marks, so they must not change. A mark starts with two letters of the
-- privilege; USAGE of a sequence counts as UPDATE, because it is part of `write`.
, held(mark, revoking) AS (
  SELECT DISTINCT
    CASE WHEN thing LIKE 'SEQUENCE%' AND privilege_type = 'USAGE' THEN 'UP' ELSE left(privilege_type, 2) END
      || left(encode(sha256(convert_to(prefix || thing || privilege_type, 'UTF8')), 'hex'), 8),
    format('%sREVOKE %s ON %s FROM %I', prefix, privilege_type, thing, rolname)
    FROM every, role, aclexplode(acl)
    WHERE grantee = role.oid AND owner <> role.oid AND grantor = owner AND NOT is_grantable
    AND privilege_type = ANY (string_to_array(wanted, ', ')) AND prefix NOT LIKE '% IN SCHEMA %'
)
