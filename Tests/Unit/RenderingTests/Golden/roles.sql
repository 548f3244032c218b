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
CREATE SCHEMA IF NOT EXISTS matriarch;
CREATE TABLE IF NOT EXISTS matriarch.declared (kind text, name text, items text[] NOT NULL,
  mark text, verifier text, PRIMARY KEY (kind, name));
DO 'BEGIN IF EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = ''matriarch''
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner
UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid))
THEN RAISE USING MESSAGE = ''a role that is not a superuser owns the schema matriarch or an object in it, so Matriarch does not use the schema. Rename it and try again''; END IF; END';
BEGIN;
SELECT 'CREATE ROLE "reads:shop"'
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'reads:shop')
\gexec
SELECT 'CREATE ROLE "writes:shop"'
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'writes:shop')
\gexec
SELECT 'CREATE ROLE "reports"'
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'reports')
\gexec
SELECT 'CREATE ROLE "shop"'
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'shop')
\gexec
SELECT 'CREATE ROLE "web"'
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'web')
\gexec
ALTER ROLE "reports" LOGIN CONNECTION LIMIT -1;
GRANT "reads:shop" TO "reports";
INSERT INTO matriarch.declared VALUES ('role', 'reports', ARRAY['reads:shop']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
INSERT INTO matriarch.declared VALUES ('role-keys', 'reports', ARRAY['login']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
INSERT INTO matriarch.declared VALUES ('role-login', 'reports', ARRAY[]::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
ALTER ROLE "shop" LOGIN CONNECTION LIMIT -1;
INSERT INTO matriarch.declared VALUES ('role', 'shop', ARRAY[]::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
INSERT INTO matriarch.declared VALUES ('role-keys', 'shop', ARRAY['login']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
INSERT INTO matriarch.declared VALUES ('role-login', 'shop', ARRAY[]::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
ALTER ROLE "shop" PASSWORD 'SCRAM-SHA-256$4096:5RM6eIOXb52ICq7MtS9ACA==$/BkVNx58AMSxEbEjhUBmM1jkw5CTBarAaBorNfLUmDA=:xefA8cx17eH0gFL+gdpFGsmkf1gilZjxyxxALMtj1g8=';
UPDATE matriarch.declared SET mark = '97e96349b6f7d757c42a94b1f42fa7e5',
  verifier = encode(sha256(convert_to(rolpassword, 'UTF8')), 'hex')
FROM pg_authid WHERE (kind, name, rolname) = ('role', 'shop', 'shop');
ALTER ROLE "web" LOGIN CONNECTION LIMIT 5;
GRANT "writes:shop" TO "web";
INSERT INTO matriarch.declared VALUES ('role', 'web', ARRAY['writes:shop']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
INSERT INTO matriarch.declared VALUES ('role-keys', 'web', ARRAY['login']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
INSERT INTO matriarch.declared VALUES ('role-login', 'web', ARRAY[]::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
COMMIT;
SELECT 'CREATE DATABASE "shop"'
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'shop')
\gexec
INSERT INTO matriarch.declared VALUES ('database', 'shop', ARRAY['pgcrypto']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
ALTER DATABASE "shop" OWNER TO "shop";
INSERT INTO matriarch.declared VALUES ('database-keys', 'shop', ARRAY['owner']::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;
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
SET search_path = public;
CREATE EXTENSION IF NOT EXISTS "pgcrypto" CASCADE;
SET role = none;
SET search_path = pg_catalog, pg_temp;
SET jit = off;
SET synchronous_commit = off;
RIGHTS
\gexec
\gexec
RESET synchronous_commit;
ALTER DATABASE "shop" ALLOW_CONNECTIONS true;
