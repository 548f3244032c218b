-- What a role needs to build a Supabase application. See SupabaseDeveloper.swift.
ALTER ROLE supabase_privileged_role INHERIT;
-- Only a table's owner can create policies on it.
GRANT supabase_storage_admin, supabase_realtime_admin TO supabase_privileged_role;
GRANT USAGE ON SCHEMA auth, storage, realtime, extensions TO supabase_privileged_role;
GRANT USAGE, CREATE ON SCHEMA public TO supabase_privileged_role;
-- Auth creates its tables when it first starts, which may be before or after this.
GRANT SELECT, INSERT, UPDATE, DELETE, REFERENCES, TRIGGER ON ALL TABLES IN SCHEMA auth TO supabase_privileged_role;
ALTER DEFAULT PRIVILEGES FOR ROLE supabase_auth_admin IN SCHEMA auth
  GRANT SELECT, INSERT, UPDATE, DELETE, REFERENCES, TRIGGER ON TABLES TO supabase_privileged_role;
-- For the tables that are created in Studio.
ALTER DEFAULT PRIVILEGES FOR ROLE supabase_admin IN SCHEMA public GRANT ALL ON TABLES TO supabase_privileged_role;
ALTER DEFAULT PRIVILEGES FOR ROLE supabase_admin IN SCHEMA public GRANT ALL ON SEQUENCES TO supabase_privileged_role;
SELECT 'ALTER PUBLICATION supabase_realtime OWNER TO supabase_privileged_role'
FROM pg_publication JOIN pg_roles r ON r.oid = pubowner WHERE pubname = 'supabase_realtime' AND rolsuper AND NOT puballtables
\gexec
