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
END $$; SELECT count(*) FROM matriarch.verify WHERE id = 'a1'
