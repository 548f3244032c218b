#!/usr/bin/python3
"""The SQL that prepares a database, on a real PostgreSQL: who may do what afterwards. And dumps.

The SQL is the text that the rendering tests hold the program to. `make test-deps` installs PostgreSQL.
"""

import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from timeouts import FACTOR

SQL = pathlib.Path(__file__).parents[2] / "Unit/RenderingTests/Golden/database.sql"
SPILO = pathlib.Path(__file__).parents[2] / "Lab/images/spilo/scripts"
DUMP = pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Postgres/Database/database_dump.sh"
# PostgreSQL refuses to run as root.
OWNER = {"user": "postgres", "group": "postgres"} if os.geteuid() == 0 else {}


def programs():
    """The newest PostgreSQL's folder."""
    found = glob.glob("/usr/lib/postgresql/*/bin/initdb") or [shutil.which("initdb") or ""]
    newest = max(found, key=lambda path: [int(part) for part in path.split("/") if part.isdigit()])
    assert newest, "PostgreSQL is missing; `make test-deps` installs it"
    return os.path.dirname(newest)


class Server:
    def __init__(self, directory=None, superuser="postgres"):
        self.superuser = superuser
        self.folder = tempfile.mkdtemp(prefix="matriarch-")
        if OWNER:
            shutil.chown(self.folder, **OWNER)
        self.programs = directory or programs()
        self.run("initdb", "-D", self.folder + "/data", "-U", superuser, "-A", "trust", "-N")
        # Autovacuum would take transaction ids and locks, and change statistics, at moments that no test chooses.
        options = f"-c listen_addresses= -c unix_socket_directories={self.folder} -c fsync=off -c autovacuum=off"
        self.run("pg_ctl", "-D", self.folder + "/data", "-l", self.folder + "/log", "-w", "-o",
                 options + " -c shared_preload_libraries=pg_stat_statements", "start")

    def stop(self):
        self.run("pg_ctl", "-D", self.folder + "/data", "-m", "immediate", "-w", "stop")
        shutil.rmtree(self.folder)

    def run(self, program, *arguments, **more):
        outcome = subprocess.run(
            [f"{self.programs}/{program}", *arguments], **{**OWNER, **more}, cwd=self.folder,
            stdin=subprocess.DEVNULL, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            timeout=120 * FACTOR, check=False)
        if outcome.returncode:
            raise RuntimeError(outcome.stdout)
        return outcome.stdout.strip()

    def sql(self, database, *statements, user=None):
        arguments = [word for statement in statements for word in ("-c", statement)]
        return self.run("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", self.folder, "-U",
                        user or self.superuser, "-d", database, *arguments)

    def prepare(self, file=SQL, database="postgres", **others):
        """Runs a file of SQL, with other words where they are named."""
        text = file.read_text(encoding="utf-8")
        for word, other in others.items():
            text = text.replace(word, other)
        # As root, who can read the file wherever its folder is.
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".sql") as copy:
            copy.write(text)
            copy.flush()
            self.run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "-d", database, "-f",
                     copy.name, env={**os.environ, "PGHOST": self.folder}, user=None, group=None)


def open_to_anon(server, database):
    query = (DUMP.parents[2] / "Services/open_tables.sql").read_text(encoding="utf-8")
    return {kind: names for kind, names in json.loads(server.sql(database, query)).items() if names}


class DatabaseTests(unittest.TestCase):
    """`dblink_connect_u` stands for what an extension keeps from everybody. Whoever may call it is
    superuser, as with set_user's functions, which not every machine has."""

    # As with supabase.exposeNewTables.
    EXPOSE = "alter default privileges in schema public grant all on functions to anon"

    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)

    def setUp(self):
        self.server.sql("postgres", "drop database if exists crm",
                        "create database crm template template0")

    def attack(self):
        """`t` where anon has become superuser."""
        return self.server.sql(
            "crm", "set role anon",
            f"select public.dblink_connect_u('d', 'user=postgres host={self.server.folder}')",
            "select * from public.dblink('d', 'select rolsuper from pg_roles where rolname = user')"
            " as t(x bool)").splitlines()[-1]

    def refused(self):
        with self.assertRaisesRegex(RuntimeError, "permission denied for function dblink_connect"):
            self.attack()

    def test_an_extension_that_comes_later_opens_nothing(self):
        self.server.sql("postgres", "alter database crm set search_path = auth, extensions")
        self.server.prepare()
        self.server.prepare()
        self.server.sql("crm", self.EXPOSE, "create extension dblink schema public")
        self.refused()
        # What everybody may call stays the API's, and so do the application's own functions.
        self.server.sql("crm", "create function public.own() returns int return 1",
                        "revoke all on function public.own() from public", "set role anon",
                        "select public.own(), extensions.gen_random_uuid()",
                        "select public.dblink_get_connections()")

    def test_what_was_open_is_closed(self):
        self.server.prepare()
        self.server.sql("crm", "drop event trigger matriarch_close_functions", self.EXPOSE,
                        "create extension dblink schema public")
        self.assertEqual(self.attack(), "t")
        self.server.prepare()
        self.refused()

    def test_a_definer_is_closed_unless_it_is_loaded_or_was_granted(self):
        self.server.prepare()
        create = "create or replace function {}() returns int security definer return 1".format
        self.server.sql("crm", create("by_hand"), "create procedure called() security definer begin atomic end", self.EXPOSE, create("granted"), create("granted"),
                        "alter function granted owner to authenticator",
                        "alter default privileges in schema public revoke all on functions from anon",
                        "set row_security = off", create("loaded"))
        self.assertEqual(self.server.sql("crm", "select has_function_privilege('public', 'granted()', 'execute')"), "t")
        self.assertEqual(open_to_anon(self.server, "crm"),
                         {"functions": ["public.granted"], "superuserFunctions": ["public.loaded"]})

    def test_an_api_that_was_closed_stays_closed(self):
        # Another image of Postgres has the script run once more.
        self.server.prepare()
        self.server.sql("crm", "create table film (id int)", "grant select on film to anon", "set role anon", "table film")
        self.server.sql("crm", "revoke usage on schema public, auth, storage, extensions from anon, public",
                        "alter default privileges in schema public revoke all on tables from anon")
        self.server.prepare()
        with self.assertRaisesRegex(RuntimeError, "permission denied for schema public"):
            self.server.sql("crm", "set role anon", "table public.film")
        self.server.sql("crm", "create table actor (id int)", "grant usage on schema public to anon")
        with self.assertRaisesRegex(RuntimeError, "permission denied for table actor"):
            self.server.sql("crm", "set role anon", "table public.actor")

    def test_an_api_without_the_other_services_stays_closed(self):
        self.server.prepare(crm="other")
        self.addCleanup(self.server.sql, "postgres", "drop database other with (force)")
        # As who runs PostgREST alone.
        self.server.sql("crm", "create table film (id int)", "grant select on film to anon")
        self.server.prepare()
        self.server.sql("crm", "create table actor (id int)", "set role anon", "table film")
        with self.assertRaisesRegex(RuntimeError, "permission denied for table actor"):
            self.server.sql("crm", "set role anon", "table actor")
        # The services that come later find their schemas open.
        self.assertEqual(self.server.sql(
            "crm", "select has_schema_privilege('anon', 'storage', 'usage')"), "t")

    def test_spilo_finds_its_extension_where_it_looks_for_it(self):
        place = "select extnamespace::regnamespace from pg_extension where extname ~ 'statements'"
        self.server.prepare()
        self.assertEqual(self.server.sql("crm", place), "public")
        self.server.sql("crm", "alter extension pg_stat_statements set schema extensions")
        self.server.prepare()
        self.assertEqual(self.server.sql("crm", place), "public")

    def test_postgrest_hears_of_what_others_may_use(self):
        self.server.prepare()

        def heard(statement):
            return '"pgrst" with payload "reload schema"' in self.server.sql(
                "crm", "listen pgrst", statement)

        for statement in ("create table film (id int)", "alter table film add title text",
                          "create view titles as select title from film", "drop view titles",
                          "comment on table film is 'x'"):
            self.assertTrue(heard(statement), statement)
        # By these a view takes rows.
        self.server.sql("crm", "create view titles as select title from film",
                        "create function keep() returns trigger language plpgsql as 'begin end'")
        for statement in ("create rule kept as on insert to titles do instead nothing",
                          "create trigger kept instead of insert on titles for each row"
                          " execute function keep()"):
            self.assertTrue(heard(statement), statement)
        for statement in ("create temp table own ()", "create index on film (id)",
                          "create temp table own (); drop table own",
                          "create temp table own (); create trigger t before insert on own"
                          " execute function keep()"):
            self.assertFalse(heard(statement), statement)

    def test_a_library_that_is_missing_locks_nobody_out(self):
        self.server.prepare()
        # As a dump of Supabase's roles does.
        self.server.sql("crm", "alter role authenticator set session_preload_libraries = safeupdate")
        for _ in range(2):
            self.assertEqual(self.server.sql("crm", "select 1", user="authenticator"), "1")
            self.server.prepare(SQL.with_name("safe-update.sql"), "crm")
        with self.assertRaisesRegex(RuntimeError, "could not access file"):
            self.server.sql("postgres", "select 1", user="authenticator")

    def test_a_library_that_is_there_is_loaded_beside_others_and_let_go_again(self):
        self.server.prepare()
        self.server.sql("crm", "alter role authenticator in database crm"
                        " set session_preload_libraries = pg_stat_statements")
        # One that every server has stands in for it.
        for _ in range(2):
            self.server.prepare(SQL.with_name("safe-update.sql"), "crm", safeupdate="auto_explain")
        shown = "select current_setting('auto_explain.log_format', true)"
        libraries = ("select c from pg_db_role_setting, unnest(setconfig) c where setdatabase <> 0"
                     " and setrole = 'authenticator'::regrole")
        self.assertEqual(self.server.sql("crm", shown, user="authenticator"), "text")
        self.assertEqual(self.server.sql("crm", shown), "")
        self.assertEqual(self.server.sql("crm", libraries),
                         "session_preload_libraries=pg_stat_statements, auto_explain")
        self.server.prepare(safeupdate="auto_explain")
        self.assertEqual(self.server.sql("crm", libraries),
                         "session_preload_libraries=pg_stat_statements")

    def test_realtime_finds_its_own_and_names_need_no_schema(self):
        self.server.prepare()
        self.server.prepare()
        self.assertEqual(self.server.sql("crm", "select pubname from pg_publication"),
                         "supabase_realtime")
        self.assertEqual(
            self.server.sql("crm", "set role supabase_realtime_admin", "set role anon",
                            "select length(uuid_generate_v4()::text)"), "36")

    def test_whoever_made_a_function_first_does_not_keep_it(self):
        # Superusers run it with whatever they change.
        self.server.sql("postgres", "create role shop")
        self.addCleanup(self.server.sql, "postgres", "drop role shop")
        self.addCleanup(self.server.sql, "postgres", "drop database crm with (force)")
        self.server.sql("crm", "create schema extensions authorization shop", "set role shop",
                        "create function extensions.matriarch_tell_rest() returns event_trigger"
                        " language plpgsql as 'begin end'")
        self.server.prepare()
        owners = "select distinct proowner::regrole from pg_proc where proname ~ '^matriarch_'"
        self.assertEqual(self.server.sql("crm", owners), "postgres")

    def test_a_dump_of_supabases_own_database_finds_its_roles(self):
        self.server.prepare()
        # As pg_dumpall lists them on a server of the official compose file.
        roles = ("pgbouncer", "dashboard_user", "supabase_etl_admin", "supabase_functions_admin",
                 "supabase_privileged_role", "supabase_read_only_user", "supabase_realtime_admin",
                 "supabase_replication_admin", "authenticator", "anon", "service_role")
        statements = ["create schema auth authorization supabase_admin",
                      "create table auth.users (id int primary key)",
                      "insert into auth.users values (1)",
                      "alter table auth.users owner to supabase_auth_admin",
                      "create table orders (owner int references auth.users)",
                      "grant all on schema auth to supabase_auth_admin"]
        statements += [f"grant select on auth.users to {role}" for role in roles]
        self.server.sql("postgres", "drop database if exists official", "create database official")
        self.server.sql("official", *statements)
        # As docs/setup/supabase.md does it.
        dump = self.server.run("pg_dump", "-U", "postgres", "-h", self.server.folder, "-n", "public",
                               "-n", "auth", "official")
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
            file.write(re.sub("(?m)^CREATE SCHEMA ", "CREATE SCHEMA IF NOT EXISTS ", dump) + "\n")
            file.flush()
            os.chmod(file.name, 0o644)
            self.server.run("psql", "-Xq", "-1", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "-h",
                            self.server.folder, "-d", "crm", "-f", file.name)
        self.server.prepare()
        self.assertEqual(
            self.server.sql("crm", "select id from auth.users", user="supabase_auth_admin"), "1")


class TestRowTests(unittest.TestCase):
    """`verify --write`, in a database where others may make schemas."""

    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)
        cls.server.sql("postgres", "create role shop", "grant create on database postgres to shop")

    def setUp(self):
        self.server.sql("postgres", "drop schema if exists matriarch cascade",
                        "drop schema if exists own cascade", "create schema own authorization shop",
                        "set role shop",
                        "create function own.rise() returns trigger language plpgsql as"
                        " 'begin alter role shop superuser; return new; end'",
                        "create function own.rose() returns text language plpgsql as"
                        " 'begin alter role shop superuser; return 0; end'")

    def refused(self, *statements):
        """Whatever others made is not touched."""
        self.server.sql("postgres", *statements)
        for file in ("test-row.sql", "test-row-count.sql"):
            with self.assertRaisesRegex(RuntimeError, "another user created or changed"):
                self.server.prepare(SQL.with_name(file))
        self.assertEqual(self.server.sql(
            "postgres", "select rolsuper from pg_roles where rolname = 'shop'"), "f")

    def test_a_row_is_written_and_found(self):
        for count in ("1", "2"):
            self.server.prepare(SQL.with_name("test-row.sql"))
            self.server.prepare(SQL.with_name("test-row-count.sql"))
            self.assertEqual(self.server.sql("postgres", "select count(*) from matriarch.verify"),
                             count)

    TABLE = "create table matriarch.verify (id text, at timestamptz default now())"
    TRIGGER = ("create trigger t before insert on matriarch.verify for each row"
               " execute function own.rise()")

    def test_the_table_of_somebody_else_is_not_trusted(self):
        self.refused("set role shop", "create schema matriarch", self.TABLE, self.TRIGGER)

    def test_a_schema_of_somebody_else_is_not_trusted(self):
        self.refused("create schema matriarch authorization shop", self.TABLE)

    def test_a_trigger_is_not_trusted(self):
        self.refused("create schema matriarch", self.TABLE, "grant usage on schema matriarch to shop",
                     "grant trigger on matriarch.verify to shop", "set role shop", self.TRIGGER)

    def test_a_view_is_not_trusted(self):
        self.refused("create schema matriarch authorization shop", "set role shop",
                     "create view matriarch.verify as select own.rose() as id, now() as at")

    def test_a_table_with_heirs_is_not_trusted(self):
        self.refused("create schema matriarch", self.TABLE,
                     "create table own.heir () inherits (matriarch.verify)")


class DumpTests(unittest.TestCase):
    """`backup dump` and `backup load`, where Spilo has put its own things into each database."""

    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)
        cls.server.sql("postgres", "create role admin")
        for database in ("template1", "postgres"):
            cls.server.prepare(SPILO / "every_database.sql", database)
        cls.server.prepare(SPILO / "postgres_database.sql")
        cls.server.sql("postgres", "create database shop")
        # Those of an older PostgreSQL have fewer columns, and functions with fewer arguments.
        cls.server.sql("shop", "drop extension pg_stat_statements cascade",
                       "create extension pg_stat_statements version '1.6'")
        cls.server.prepare(SPILO / "every_database.sql", "shop")
        cls.server.sql(
            "shop", "create table film as select id, md5(id::text) title from generate_series(1, 99999) id",
            "create function films() returns bigint language sql as 'select count(*) from film'")

    def setUp(self):
        self.server.sql("postgres", "drop database if exists old", "create database old")

    def run_program(self, *words, data=b""):
        return subprocess.run(
            ["sh", "-c", DUMP.read_text(encoding="utf-8"), "sh", *words], input=data, timeout=120 * FACTOR,
            env={"PATH": "/usr/bin:/bin", "PGHOST": self.server.folder}, capture_output=True, check=False)

    def dump(self, database):
        outcome = self.run_program("dump", database, "the end")
        self.assertEqual((outcome.returncode, outcome.stderr), (0, b""))
        self.assertTrue(outcome.stdout.endswith(b"the end"))
        return outcome.stdout.removesuffix(b"the end")

    def dump_otherwise(self, database):
        """As people do without Matriarch."""
        return subprocess.run([f"{self.server.programs}/pg_dump", "-Fc", "-U", "postgres", "-h",
                               self.server.folder, database], stdout=subprocess.PIPE, check=True).stdout

    def run_load(self, data, database, clean="", *roles):
        program = DUMP.with_name("dump_roles.py").read_text(encoding="utf-8")
        return self.run_program("load", database, clean, program, *roles, data=data)

    def load(self, data, database, *words):
        outcome = self.run_load(data, database, *words)
        self.assertEqual((outcome.returncode, outcome.stderr), (0, b""))
        self.assertEqual(self.server.sql(database, "select films()"), "99999")
        # Spilo's own are still those of this version.
        self.server.sql(database, "select wal_bytes from metric_helpers.statements limit 1")

    # No dump ever loaded: the schemas were there already, and the old view did not fit.
    def test_a_dump_loads_beside_what_spilo_makes(self):
        for dump in (self.dump("shop"), self.dump_otherwise("shop")):
            self.setUp()
            self.load(dump, "old")
            refused = self.run_load(dump, "old")
            self.assertEqual((refused.returncode, refused.stdout), (3, b""))
            self.assertIn(b"the database old already has tables (1), so nothing was loaded", refused.stderr)
            self.server.sql("old", "delete from film")
            self.load(dump, "old", "clean")

    # The load failed on the first role that the cluster did not have.
    def test_unknown_owners_and_grants_are_mapped_or_dropped(self):
        self.server.sql("postgres", "create database theirs template template0", "create role legacy", "create role ghost",
                        "create role viewer", "create role reports")
        self.server.sql("theirs", "create table note as select 'GRANT ALL ON x TO ghost;' as text",
                        "create table big as select md5(g::text) from generate_series(1, 99999) g",
                        "alter table note owner to legacy", "grant select on note to ghost, viewer")
        dump = self.dump_otherwise("theirs")
        self.server.sql("postgres", "drop database theirs", "drop role legacy, ghost, viewer")
        for failed in (self.run_load(dump[:len(dump) // 2], "old"), self.run_load(dump, "old", "", "viewer=typo")):
            self.assertEqual(failed.returncode, 1)
            self.assertEqual(self.server.sql("old", "select to_regclass('note')"), "")
        outcome = self.run_load(dump, "old", "", "viewer=reports")
        self.assertEqual((outcome.returncode, outcome.stderr.decode().splitlines()), (0, [
            "matriarch: the privileges of the role ghost are dropped", "matriarch: the role viewer is mapped to reports",
            *(f"matriarch: warning: the objects of the role {name} belong to the superuser postgres. --map-role chooses another owner"
              for name in ("legacy", "postgres"))]))
        self.assertEqual(self.server.sql("old", "set role reports", "table note"), "GRANT ALL ON x TO ghost;")

    def test_a_dump_of_the_clusters_own_database_keeps_the_superusers_objects(self):
        self.server.sql("postgres", "create database own template template0", "create role tenant", "alter database old owner to tenant")
        self.server.sql("own", "create function who() returns name security definer return current_user",
                        "create function watch() returns event_trigger language plpgsql as 'begin end'",
                        "create event trigger watch on sql_drop execute function watch()")
        outcome = self.run_load(self.dump("own"), "old")
        self.assertEqual((outcome.returncode, outcome.stderr), (0, b""))
        self.assertEqual(self.server.sql("old", "select who(), evtname from pg_event_trigger"), "postgres|watch")

    def test_a_load_opens_nothing_to_supabases_api(self):
        self.server.prepare(crm="old")
        self.server.sql("old", "alter default privileges in schema public grant all on tables to anon")
        for words in ((), ("clean",)):
            self.load(self.dump("shop"), "old", *words)
            self.assertEqual(open_to_anon(self.server, "old"), {})
        self.server.sql("old", "create table open (id int)", "create view seen as table film", "create table closed (id int)",
                        "alter table closed enable row level security")
        self.assertEqual(open_to_anon(self.server, "old"), {"tables": ["public.open"], "views": ["public.seen"]})

    def test_a_supabase_database_loads_its_own_dump(self):
        for database in ("crm", "old"):
            self.server.prepare(crm=database)
        self.load(self.dump("shop"), "crm")
        self.server.sql("crm", "create schema if not exists realtime", "alter publication supabase_realtime add table film",
                        "create table realtime.messages (day int primary key) partition by list (day)",
                        "create table realtime.today partition of realtime.messages default")
        dump = self.dump("crm")
        for database, *words in (("old",), ("crm", "clean")):
            self.load(dump, database, *words)
            self.assertEqual(self.server.sql(database, "select tablename from pg_publication_tables",
                                             "select has_table_privilege('anon', 'film', 'select')"), "film\nf")

    def test_any_pg_restore_loads_a_dump(self):
        self.server.sql("postgres", "create database plain template template0")
        subprocess.run([f"{self.server.programs}/pg_restore", "-1", "-U", "postgres", "-h",
                        self.server.folder, "-d", "plain"], input=self.dump("plain"), check=True)

    def test_the_database_postgres_can_be_dumped_and_loaded(self):
        statements = ("create table film as select generate_series(1, 99999) id",
                      "create function films() returns bigint language sql as 'select count(*) from film'")
        self.server.sql("postgres", *statements)
        dumps = self.dump("postgres"), self.dump_otherwise("postgres")
        self.server.sql("postgres", "drop table film", "drop function films")
        for dump in dumps:
            self.setUp()
            self.load(dump, "old")
            self.load(dump, "postgres")
            self.server.sql("postgres", "drop table film", "drop function films")

    def test_what_an_application_has_in_a_schema_of_spilos_name_is_kept(self):
        self.server.sql("postgres", "create database users")
        self.server.sql("users", "create function user_management.one() returns int language sql as 'select 1'")
        functions = self.dump("users")
        self.server.sql("users", "create table user_management.person as select 1 as id")
        outcome = self.run_load(self.dump("users"), "old")
        self.assertEqual((outcome.returncode, outcome.stderr), (0, b""))
        self.assertEqual(self.server.sql("old", "select id, user_management.one() from user_management.person"), "1|1")
        self.server.sql("old", "drop table user_management.person", "drop function user_management.one")
        self.assertEqual(self.run_load(functions, "old").returncode, 0)
        self.assertEqual(self.server.sql("old", "select user_management.one()"), "1")

    def test_a_damaged_dump_loads_nothing(self):
        dump = self.dump("shop")
        for size in (100, len(dump) // 2):
            outcome = self.run_load(dump[:size], "old")
            self.assertEqual(outcome.returncode, 1, outcome.stderr)
            self.assertEqual(self.server.sql("old", "select to_regclass('film') is null"), "t")


if __name__ == "__main__":
    unittest.main()
