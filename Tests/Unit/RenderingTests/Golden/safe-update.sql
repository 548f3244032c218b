SELECT set_config('session_preload_libraries', coalesce(string_agg(name, ', '), 'plpgsql'), false)
FROM (SELECT name FROM regexp_split_to_table(coalesce(
(SELECT substr(c, 27) FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
CROSS JOIN unnest(s.setconfig) c WHERE d.datname = current_database()
AND s.setrole = 'authenticator'::regrole AND c LIKE 'session_preload_libraries=%'),
current_setting('session_preload_libraries')), '[ ,]+') name
WHERE name NOT IN ('', 'plpgsql', 'safeupdate')
UNION ALL SELECT 'safeupdate' FROM pg_config() c CROSS JOIN pg_ls_dir(c.setting) file
WHERE c.name = 'PKGLIBDIR' AND file = 'safeupdate.so'
) names;
ALTER ROLE authenticator IN DATABASE "crm"
SET session_preload_libraries FROM CURRENT;
