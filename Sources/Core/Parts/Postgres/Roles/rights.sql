-- The statements that give this database's readers and writers their rights, and no more. See ObservedCatalog.swift.
WITH RECURSIVE groups AS (
  -- A group with limits has them in its comment, and the comment's hash in its name. See CatalogAccess.swift.
  SELECT oid, quote_ident(rolname) AS name, tables, sequences, limits IS NOT NULL AS is_limited,
    string_to_array(substring(limits FROM 'schemas: ([^;)]+)'), ', ') AS only_schemas,
    string_to_array(substring(limits FROM 'except: ([^;)]+)'), ', ') AS exceptions
  FROM pg_roles JOIN (VALUES
    ('reads:', '{SELECT}'::text[], '{SELECT}'::text[]),
    ('writes:', '{SELECT,INSERT,UPDATE,DELETE}', '{SELECT,USAGE,UPDATE}')) AS kinds(start, tables, sequences)
  ON starts_with(rolname, start || current_database())
  LEFT JOIN shobj_description(oid, 'pg_authid') AS limits ON rolname <> start || current_database()
  WHERE rolname = concat(start, current_database(), ':' || left(encode(sha256(convert_to(limits, 'UTF8')), 'hex'), 12))),
of_extensions AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
-- Not those of PostgreSQL, Spilo, Matriarch, Supabase and extensions.
schemas AS (
  SELECT oid, nspname, nspowner FROM pg_namespace
  WHERE nspname !~ '^(pg_.*|information_schema|metric_helpers|zmon_utils|cron|matriarch|matriarch_pooler|matriarch_migration)$'
    AND (nspname <> 'user_management' OR EXISTS (SELECT FROM pg_class WHERE relnamespace = pg_namespace.oid))
    AND (to_regrole('supabase_admin') IS NULL OR nspname !~
      '^(auth|storage|_?realtime|extensions|vault|supabase_.*|_analytics|_supavisor|pgbouncer|graphql.*)$')
    AND obj_description(oid, 'pg_namespace') IS DISTINCT FROM 'Restored by Matriarch'
    AND ('pg_namespace'::regclass, oid) NOT IN (TABLE of_extensions)),
tables AS (
  SELECT oid, relowner, relnamespace, relkind = 'S' AS is_sequence FROM pg_class
  WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relnamespace IN (SELECT oid FROM schemas)
    AND ('pg_class'::regclass, oid) NOT IN (TABLE of_extensions)
    AND (current_database() <> 'postgres' OR relname !~ '^(postgres_log|failed_authentication)[_0-9]*$')),
exceptions(grantee, oid) AS (
  SELECT groups.oid, pg_class.oid FROM groups CROSS JOIN unnest(exceptions) AS exception
  LEFT JOIN pg_class ON pg_class.oid = to_regclass('"' || replace(exception, '.', '"."') || '"')
    AND relkind IN ('r', 'p', 'v', 'm', 'f', 'S')),
descendants(grantee, oid) AS (
  TABLE exceptions UNION SELECT grantee, inhrelid FROM descendants JOIN pg_inherits ON inhparent = oid),
-- A table's rows can also be reached through its parents, and through views and rules. Its sequences go with it.
left_out(grantee, oid) AS (
  TABLE descendants UNION SELECT grantee, other FROM left_out, LATERAL (
    SELECT inhparent FROM pg_inherits WHERE inhrelid = left_out.oid
    UNION ALL SELECT coalesce(ev_class, pg_class.oid) FROM pg_depend
      LEFT JOIN pg_rewrite ON (classid, objid) = ('pg_rewrite'::regclass, pg_rewrite.oid)
      LEFT JOIN pg_class ON (classid, objid, relkind) = ('pg_class'::regclass, pg_class.oid, 'S')
    WHERE (refclassid, refobjid) = ('pg_class'::regclass, left_out.oid)) AS others(other)
  WHERE other IS NOT NULL),
covered_schemas(grantee, oid) AS (
  SELECT groups.oid, schemas.oid FROM groups, schemas WHERE only_schemas IS NULL OR nspname = ANY (only_schemas)),
covered_tables(grantee, oid, is_sequence) AS (
  SELECT grantee, tables.oid, is_sequence FROM covered_schemas AS covered JOIN tables ON relnamespace = covered.oid
  WHERE NOT EXISTS (SELECT FROM left_out WHERE (left_out.grantee, left_out.oid) = (covered.grantee, tables.oid))),
-- Supabase keeps the functions and operators of extensions in a schema of their own.
usable_schemas(grantee, oid) AS (
  TABLE covered_schemas UNION SELECT groups.oid, pg_namespace.oid FROM groups, pg_namespace
  WHERE is_limited AND nspname = 'extensions' AND to_regrole('supabase_admin') IS NOT NULL),
-- Who is likely to make the next table.
makers(oid) AS (
  SELECT datdba FROM pg_database WHERE datname = current_database() UNION SELECT 'postgres'::regrole
  UNION SELECT member FROM pg_auth_members JOIN pg_database ON datdba = roleid WHERE datname = current_database()
  UNION SELECT relowner FROM tables UNION SELECT nspowner FROM schemas WHERE pg_get_userbyid(nspowner) !~ '^pg_'),
-- Superusers also make what belongs to Spilo and Supabase, so their defaults are for the schemas that they use.
places(maker, schema) AS (
  SELECT oid, 0::oid FROM makers JOIN pg_roles USING (oid) WHERE NOT rolsuper
  UNION ALL SELECT makers.oid, schemas.oid FROM makers JOIN pg_roles USING (oid), schemas
  WHERE rolsuper AND (nspowner = makers.oid OR schemas.oid = to_regnamespace('public')
    OR (makers.oid, schemas.oid) IN (SELECT relowner, relnamespace FROM tables))),
-- Default privileges cannot leave out a table, so a group with exceptions has none.
default_places(grantee, maker, schema) AS (
  SELECT oid, maker, schema FROM groups, places WHERE NOT is_limited
  UNION SELECT grantee, maker, covered.oid FROM covered_schemas AS covered
    JOIN groups ON groups.oid = grantee JOIN places ON schema IN (0, covered.oid)
  WHERE is_limited AND exceptions IS NULL)
SELECT format('GRANT CONNECT ON DATABASE %I TO %s', current_database(), name) FROM groups
WHERE NOT has_database_privilege(groups.oid, current_database(), 'CONNECT')
UNION ALL
SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s GRANT %s ON %s TO %s', maker::regrole,
  'IN SCHEMA ' || nullif(schema, 0)::regnamespace, array_to_string(rights, ', '), objects, name)
FROM groups JOIN default_places ON default_places.grantee = groups.oid,
  LATERAL (VALUES ('n', 'SCHEMAS', '{USAGE}'), ('r', 'TABLES', tables), ('S', 'SEQUENCES', sequences)) AS kinds(kind, objects, rights)
WHERE (schema = 0 OR kind <> 'n') AND NOT rights <@ ARRAY(SELECT privilege_type FROM pg_default_acl, aclexplode(defaclacl)
  WHERE (defaclrole, defaclnamespace, defaclobjtype::text, grantee) = (maker, schema, kind, groups.oid))
UNION ALL
SELECT DISTINCT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s REVOKE ALL ON %s FROM %s', defaclrole::regrole,
  'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace,
  '{"n": "SCHEMAS", "r": "TABLES", "S": "SEQUENCES"}'::json ->> defaclobjtype::text, name)
FROM groups, pg_default_acl, aclexplode(defaclacl)
WHERE is_limited AND grantee = groups.oid AND defaclobjtype IN ('n', 'r', 'S')
  AND (exceptions IS NOT NULL OR (grantee, defaclnamespace) NOT IN (TABLE covered_schemas))
UNION ALL
-- What an extension made has got the defaults, too. A table also keeps its privileges when it is renamed or moved.
SELECT DISTINCT format('REVOKE ALL ON %s FROM %s', pg_class.oid::regclass, name)
FROM groups JOIN (SELECT refobjid, objid FROM pg_shdepend JOIN pg_database ON pg_database.oid = dbid
    WHERE (datname, classid, refclassid) = (current_database(), 'pg_class'::regclass, 'pg_authid'::regclass)
      AND refobjid IN (SELECT oid FROM groups)
    EXCEPT SELECT grantee, oid FROM covered_tables) AS uncovered ON refobjid = groups.oid
  JOIN pg_class ON pg_class.oid = objid, LATERAL (SELECT relacl
    UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = objid AND is_limited AND NOT attisdropped
  ) AS lists(acl), aclexplode(acl)
WHERE (grantee, grantor) = (groups.oid, relowner) AND relpersistence <> 't'
  AND (SELECT nspname FROM pg_namespace WHERE oid = relnamespace) <> '_timescaledb_internal'
UNION ALL
SELECT DISTINCT format('REVOKE ALL ON SCHEMA %I FROM %s', nspname, name) FROM groups, pg_namespace, aclexplode(nspacl)
WHERE is_limited AND (grantee, grantor) = (groups.oid, nspowner) AND (grantee, pg_namespace.oid) NOT IN (TABLE usable_schemas)
UNION ALL
SELECT format('GRANT USAGE ON SCHEMA %s TO %s', usable.oid::regnamespace, name)
FROM groups JOIN usable_schemas AS usable ON grantee = groups.oid
WHERE NOT has_schema_privilege(groups.oid, usable.oid, 'USAGE')
UNION ALL
-- An exception that names no table may be misspelled, or its table renamed. Any table could be the one that it means.
SELECT format('GRANT %s ON %s TO %s', array_to_string(rights, ', '), covered.oid::regclass, name)
FROM groups JOIN covered_tables AS covered ON grantee = groups.oid,
  LATERAL (SELECT CASE WHEN is_sequence THEN sequences ELSE tables END) AS wanted(rights)
WHERE groups.oid NOT IN (SELECT grantee FROM exceptions WHERE oid IS NULL)
  AND EXISTS (SELECT FROM unnest(rights) AS one WHERE NOT CASE WHEN is_sequence
    THEN has_sequence_privilege(groups.oid, covered.oid, one) ELSE has_table_privilege(groups.oid, covered.oid, one) END)
