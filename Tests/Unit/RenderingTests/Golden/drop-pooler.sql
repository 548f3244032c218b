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
SELECT 'ALTER ROLE matriarch_pooler NOLOGIN PASSWORD NULL'
WHERE to_regrole('matriarch_pooler') IS NOT NULL
\gexec
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'matriarch_pooler';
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
DROP ROUTINE IF EXISTS matriarch_pooler.user_lookup(text) CASCADE;
DO $$ BEGIN DROP SCHEMA IF EXISTS matriarch_pooler;
EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END $$;
DO $$ BEGIN DROP ROLE IF EXISTS matriarch_pooler;
EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END $$;
