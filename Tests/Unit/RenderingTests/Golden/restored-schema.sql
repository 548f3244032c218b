DO 'BEGIN IF EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = ''restored''
AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
@> ARRAY(SELECT n.nspowner))
THEN RAISE USING MESSAGE = ''a role that is not a superuser owns the schema restored, so Matriarch does not use the schema. Rename it and try again''; END IF; END';
