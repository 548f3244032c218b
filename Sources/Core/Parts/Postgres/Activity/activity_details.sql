-- Follows activity.sql. Each line begins with a word that says what it is about.
-- Parameter: `with_size`.
-- PostgreSQL 15 began to record the collation version of a database. Databases with the same locale are compared once.
SELECT current_setting('server_version_num')::int >= 150000 AND NOT pg_is_in_recovery() AS has_versions \gset
\if :has_versions
\set ON_ERROR_STOP off
SELECT 'collations ' || coalesce(jsonb_agg(json_build_object('databases', names[1 : 20], 'recorded', datcollversion,
  'actual', actual)) FILTER (WHERE datcollversion <> actual), '[]')::text
FROM (
  SELECT array_agg(datname ORDER BY datname) AS names, datcollversion,
    pg_database_collation_actual_version(min(oid)) AS actual
  FROM pg_database AS database WHERE datallowconn AND datcollversion IS NOT NULL
  GROUP BY datcollversion, datlocprovider, datcollate,
    coalesce(to_json(database) ->> 'datlocale', to_json(database) ->> 'daticulocale')) AS locales;
\set ON_ERROR_STOP on
\endif
-- A line without a type could not be parsed. Its error may quote a password.
SELECT 'invalid line ' || line_number || ' of pg_hba.conf is invalid' FROM pg_hba_file_rules
WHERE error IS NOT NULL AND type IS NULL LIMIT 1;
\if :with_size
SET statement_timeout = '3s';
\set ON_ERROR_STOP off
SELECT 'size ' || sum(pg_database_size(oid)) FROM pg_database;
\set ON_ERROR_STOP on
\endif
-- The rest is for activity.sh.
\o /dev/fd/4
SELECT 'corrupt ' || extract(epoch FROM checksum_last_failure)::bigint || ' '
  || translate(coalesce(datname, ''), ' ;' || chr(10), '___') || ';'
FROM pg_stat_database WHERE checksum_failures > 0 ORDER BY checksum_last_failure DESC LIMIT 1;
SELECT 'unapplied setting;' FROM pg_file_settings WHERE error IS NOT NULL LIMIT 1;
SELECT 'certificate ' || current_setting('ssl_cert_file') WHERE current_setting('ssl') = 'on';
