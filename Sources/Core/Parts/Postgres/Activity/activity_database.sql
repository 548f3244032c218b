-- Runs in each database of a leader.
-- Parameters: `with_tables`, `with_extensions`; `updated`, the extensions that Spilo updates, with commas.
\if :with_tables
-- The file shows whether a table is empty, because pg_relation_size waits for locks. pg_net's tables only hold
-- requests and responses in transit. Other extensions can keep users' data in theirs, as pgmq does.
SELECT 'unlogged ' || json_build_object('database', current_database(), 'name', format('%I.%I', nspname, relname))
FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
WHERE relpersistence = 'u' AND relkind = 'r' AND (pg_stat_file(pg_relation_filepath(pg_class.oid), true)).size > 0
  AND NOT EXISTS (SELECT FROM pg_depend JOIN pg_extension ON pg_extension.oid = refobjid
    WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e' AND extname = 'pg_net')
ORDER BY nspname, relname LIMIT 1001;
\endif
\if :with_extensions
SELECT 'extension ' || json_build_object('database', current_database(), 'name', name, 'old', installed_version,
  'new', default_version)
FROM pg_available_extensions WHERE installed_version <> default_version
  OR installed_version IS NOT NULL AND name = ANY (string_to_array(:'updated', ',')) ORDER BY name;
\endif
