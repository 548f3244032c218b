SELECT 'ALTER ROLE "shop" NOLOGIN'
WHERE 'shop' IN (SELECT rolname FROM pg_roles)
\gexec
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
SELECT DISTINCT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s REVOKE ALL ON %s FROM %s',
  defaclrole::regrole, 'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace,
  '{"n": "SCHEMAS", "r": "TABLES", "S": "SEQUENCES"}'::json ->> defaclobjtype::text, grantee::regrole)
FROM pg_default_acl, aclexplode(defaclacl)
WHERE pg_get_userbyid(defaclrole) = 'shop' AND pg_get_userbyid(grantee) ~ '^(reads|writes):'
\gexec
\connect -reuse-previous=on 'postgresql:///postgres'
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
SELECT coalesce(min(oid), 0) AS dropped FROM pg_roles WHERE rolname = 'shop' \gset
DROP ROLE IF EXISTS "shop";
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usesysid = :dropped;
DELETE FROM matriarch.declared WHERE kind IN ('role', 'role-settings', 'role-keys', 'role-login') AND name = 'shop';
