-- The statements that give this database's readers and writers their rights, and no more. See ObservedCatalog.swift.
WITH groups AS (
  SELECT oid, quote_ident(rolname) AS name, tables, sequences FROM pg_roles JOIN (VALUES
    ('reads:', '{SELECT}'::text[], '{SELECT}'::text[]),
    ('writes:', '{SELECT,INSERT,UPDATE,DELETE}', '{SELECT,USAGE,UPDATE}')) AS kinds(start, tables, sequences)
  ON rolname = start || current_database()),
of_extensions AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
-- Not those of PostgreSQL, Spilo, Matriarch, Supabase and extensions.
schemas AS (
  SELECT oid, nspowner FROM pg_namespace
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
    OR (makers.oid, schemas.oid) IN (SELECT relowner, relnamespace FROM tables)))
SELECT format('GRANT CONNECT ON DATABASE %I TO %s', current_database(), name) FROM groups
WHERE NOT has_database_privilege(groups.oid, current_database(), 'CONNECT')
UNION ALL
SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s GRANT %s ON %s TO %s', maker::regrole,
  'IN SCHEMA ' || nullif(schema, 0)::regnamespace, array_to_string(rights, ', '), objects, name)
FROM groups, places, LATERAL (VALUES ('n', 'SCHEMAS', '{USAGE}'), ('r', 'TABLES', tables),
  ('S', 'SEQUENCES', sequences)) AS kinds(kind, objects, rights)
WHERE (schema = 0 OR kind <> 'n') AND NOT rights <@ ARRAY(SELECT privilege_type FROM pg_default_acl, aclexplode(defaclacl)
  WHERE (defaclrole, defaclnamespace, defaclobjtype::text, grantee) = (maker, schema, kind, groups.oid))
UNION ALL
-- What an extension made has got the defaults, too.
SELECT DISTINCT format('REVOKE ALL ON %s FROM %s', pg_class.oid::regclass, name)
FROM groups, pg_class, aclexplode(relacl)
WHERE (grantee, grantor) = (groups.oid, relowner) AND relpersistence <> 't'
  AND pg_class.oid NOT IN (SELECT oid FROM tables)
  AND (SELECT nspname FROM pg_namespace WHERE oid = relnamespace) <> '_timescaledb_internal'
UNION ALL
SELECT format('GRANT USAGE ON SCHEMA %s TO %s', schemas.oid::regnamespace, name) FROM groups, schemas
WHERE NOT has_schema_privilege(groups.oid, schemas.oid, 'USAGE')
UNION ALL
SELECT format('GRANT %s ON %s TO %s', array_to_string(rights, ', '), tables.oid::regclass, name)
FROM groups, tables, LATERAL (SELECT CASE WHEN is_sequence THEN sequences ELSE groups.tables END) AS wanted(rights)
WHERE EXISTS (SELECT FROM unnest(rights) AS one WHERE NOT CASE WHEN is_sequence
  THEN has_sequence_privilege(groups.oid, tables.oid, one) ELSE has_table_privilege(groups.oid, tables.oid, one) END)
