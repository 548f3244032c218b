-- Prints one line of JSON for each database that it enters.
-- Parameters: `wanted`, a JSON array of database names; `all_others`; `extension_usage` and `rights`, two queries
-- for the grants that are missing; `api_defaults` and `open_tables`, two queries for what Supabase's API exposes;
-- `absent_names`, a query for the schemas and tables that the manifest names (`named`) and the database lacks;
-- `session` and `sessions`, which select this session's share of the databases.
\set contents 'SELECT json_build_object(''name'', current_database(), ''extensions'', ARRAY(SELECT extname FROM pg_extension), '
-- A new backend is slow to plan a query, so those that cannot find anything are left out.
SELECT coalesce(to_regrole('anon'), to_regrole('authenticated')) IS NOT NULL AS has_api, :'named' <> '{}' AS has_names \gset
\if :has_api
\set contents :contents '''openTables'', CASE WHEN EXISTS (' :api_defaults ') THEN (' :open_tables ') END, '
\endif
\if :has_names
\set contents :contents '''absentNames'', (' :absent_names '), '
\endif
\set contents :contents '''lacksExtensionUsage'', nullif(EXISTS (' :extension_usage '), false), ''lacking'', '
\set with_rights :contents '(SELECT count(*) FROM (' :rights ') AS statements))'
\set without_rights :contents '0)'
-- psql has no loops, but it runs the commands in a variable. Names are percent-encoded, so none can become a command.
SELECT coalesce(string_agg(format(E'\\connect -reuse-previous=on ''postgresql:///%s'' \\\\ :%s; ',
    regexp_replace(encode(textsend(datname), 'hex'), '..', E'%\\&', 'g'),
    CASE WHEN datname IN (SELECT split_part(rolname, ':', 2) FROM pg_roles WHERE rolname ~ '^(reads|writes):')
      THEN 'with_rights' ELSE 'without_rights' END), '' ORDER BY name IS NULL, datname), '') AS visits
FROM pg_database LEFT JOIN json_array_elements_text(:'wanted') AS wanted(name) ON name = datname
WHERE datallowconn AND datconnlimit <> -2 AND (name IS NOT NULL OR :all_others AND NOT datistemplate)
  AND abs(hashoid(oid) % :sessions) = :session \gset
:visits
