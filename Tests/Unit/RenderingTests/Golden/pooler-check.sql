SET LOCAL search_path = pg_catalog, pg_temp;
SELECT 'lookup check', CASE WHEN EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = 'matriarch_pooler'
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner
UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid))
THEN 'untrusted' ELSE (SELECT 'trusted' FROM matriarch_pooler.user_lookup('')) END,
(SELECT count(*) FROM pg_database WHERE datallowconn AND NOT datistemplate AND datname <> 'postgres')
