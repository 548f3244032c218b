\set SHOW_CONTEXT never
SET client_min_messages = warning;
SET statement_timeout = '10s';
SET role = none;
SET search_path = pg_catalog, pg_temp;
CREATE SCHEMA IF NOT EXISTS matriarch;
DO $$ BEGIN
IF EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = 'matriarch'
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner
UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid))
OR EXISTS (SELECT FROM pg_namespace s LEFT JOIN pg_class t
ON t.relnamespace = s.oid AND t.relname = 'verify'
WHERE s.nspname = 'matriarch' AND (t.relkind <> 'r'
OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid)
OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid)
OR EXISTS (SELECT FROM pg_inherits WHERE t.oid IN (inhrelid, inhparent))))
THEN RAISE 'another user created or changed matriarch.verify, so no row was written'; END IF;
END $$;
CREATE TABLE IF NOT EXISTS matriarch.verify (id text, at timestamptz DEFAULT now());
BEGIN;
LOCK TABLE matriarch.verify IN ROW EXCLUSIVE MODE;
DO $$ BEGIN
IF EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = 'matriarch'
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner
UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid))
OR EXISTS (SELECT FROM pg_namespace s LEFT JOIN pg_class t
ON t.relnamespace = s.oid AND t.relname = 'verify'
WHERE s.nspname = 'matriarch' AND (t.relkind <> 'r'
OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid)
OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid)
OR EXISTS (SELECT FROM pg_inherits WHERE t.oid IN (inhrelid, inhparent))))
THEN RAISE 'another user created or changed matriarch.verify, so no row was written'; END IF;
END $$;
DELETE FROM matriarch.verify WHERE at < now() - interval '1 hour';
INSERT INTO matriarch.verify (id) VALUES ('a1');
\timing on
COMMIT;
