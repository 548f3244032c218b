\connect -reuse-previous=on 'postgresql:///shop'
SET role = none;
SET search_path = pg_catalog, pg_temp;
SET client_min_messages = warning;
SET standard_conforming_strings = on;
SET log_statement = 'none';
SET log_min_duration_statement = -1;
SET log_min_error_statement = 'panic';
SET pg_stat_statements.track_utility = off;
SET pgaudit.log = 'none';
SET lock_timeout = '10s';
SET statement_timeout = '60s';
SELECT 'CREATE ROLE matriarch_pooler'
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'matriarch_pooler')
\gexec
BEGIN;
ALTER ROLE matriarch_pooler LOGIN;
SELECT 'DROP ROUTINE IF EXISTS matriarch_pooler.user_lookup(text) CASCADE',
'REVOKE ALL ON SCHEMA matriarch_pooler FROM matriarch_pooler CASCADE',
format('ALTER SCHEMA matriarch_pooler RENAME TO %I', 'untrusted_pooler_' || txid_current())
WHERE EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = 'matriarch_pooler'
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner
UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid))
\gexec
CREATE SCHEMA IF NOT EXISTS matriarch_pooler;
DO 'BEGIN IF EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = ''matriarch_pooler''
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner
UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid))
THEN RAISE USING MESSAGE = ''a role that is not a superuser owns the schema matriarch_pooler or an object in it, so Matriarch does not use the schema. Rename it and try again''; END IF; END';
REVOKE ALL ON SCHEMA matriarch_pooler FROM PUBLIC;
GRANT USAGE ON SCHEMA matriarch_pooler TO matriarch_pooler;
CREATE OR REPLACE FUNCTION matriarch_pooler.user_lookup(IN i_username text, OUT uname text, OUT phash text)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
SELECT rolname::text, rolpassword FROM pg_authid
WHERE rolname = i_username AND rolcanlogin AND NOT rolsuper AND rolpassword IS NOT NULL
AND (rolvaliduntil IS NULL OR rolvaliduntil > now())
$$;
REVOKE ALL ON FUNCTION matriarch_pooler.user_lookup(text) FROM PUBLIC;
GRANT EXECUTE ON FUNCTION matriarch_pooler.user_lookup(text) TO matriarch_pooler;
COMMIT;
