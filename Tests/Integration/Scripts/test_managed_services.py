#!/usr/bin/python3
"""Follows docs/setup/managed-services.md on an imitation of each service. Its statements and manifest keys come from that page."""

import pathlib
import re
import textwrap
import unittest

import yaml
from test_database import Server
from test_migration import FENCED, PARTS, RECENT, SETTINGS, Migrating, needs_recent, start_server

IMITATIONS = PARTS.parents[2] / "Tests/Lab/managed-services"
GUIDE = (PARTS.parents[2] / "docs/setup/managed-services.md").read_text(encoding="utf-8")
APPLICATION = (
    "create extension citext", "create table film (id serial primary key, title citext)",
    "insert into film (title) select md5(g::text) from generate_series(1, 1000) g",
    "create function who() returns name security definer return current_user")
USER = "00000000-0000-0000-0000-000000000001"


def blocks(title):
    """The indented blocks of one section."""
    section = GUIDE.partition(f"\n## {title}\n")[2].partition("\n## ")[0]
    return [textwrap.dedent(block) for block in re.findall(r"(?m)(?:^    .*\n)+", section)]


@needs_recent
class ManagedServiceTests(Migrating):
    @classmethod
    def setUpClass(cls):
        pass

    def setUp(self):
        self.cluster = start_server(RECENT)
        self.addCleanup(self.cluster.stop)
        self.cluster.sql("postgres", "create role matriarch_pooler login", "create database shop owner app")

    def tearDown(self):
        pass

    def old(self, *statements, user=None):
        return self.source.sql(self.database, *statements, user=user or self.owner)

    def imitate(self, name, superuser, database, owner):
        self.source, self.database, self.owner = Server(RECENT, superuser), database, owner
        self.addCleanup(self.source.stop)
        self.source.sql("postgres", *(f"alter system set {key} = '{value}'" for key, value in SETTINGS.items()))
        self.source.run("pg_ctl", "-D", self.source.folder + "/data", "-l", self.source.folder + "/log", "-w", "restart")
        self.run_file(self.source, "postgres", IMITATIONS / f"{name}.sql")
        self.old(*APPLICATION)

    def run_file(self, server, database, path):
        server.run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-h", server.folder, "-U", server.superuser, "-d", database, "-f", path,
                   user=None, group=None)

    def follow_guide(self, title, user=None):
        """Runs the section's statements, and makes a request of its `migration` block."""
        *statements, manifest = blocks(title)
        for statement in statements:
            self.old(statement, user=user)
        block = yaml.safe_load(manifest)["migration"]
        self.request = {
            "database": "shop", "programs": str(pathlib.Path(RECENT).parents[1]), "hasPooler": True, "roles": {}, "excludeSchemas": [],
            "excludeTableData": [], "excludeExtensions": [], "passwords": {}, "skipsSource": False, "keepsRollback": True,
            "cluster": {"host": self.cluster.folder}, **block, "source": f"host={self.source.folder} dbname={self.database} user={self.owner}"}
        self.request["roles"] = {name: None if target == "drop" else target for name, target in self.request["roles"].items()}

    def check(self):
        """Expects no obstacle, and returns the notes."""
        survey = self.act("survey")
        self.assertIsNone(survey.get("sourceError"))
        facts = {**survey["source"], **survey["start"], **survey["cluster"]}
        self.assertEqual([key for key in ("canReplicate", "canCreate", "canSubscribe") if not facts[key]], [])
        obstacles = ("notOwned rowSecurity missingExtensions movedExtensions unknownRoles unknownExclusions missingRoles tables"
                     " roleDifferences pathDependent dependents superuserFunctions unreadableExtensionTables"
                     " unwritableExtensionTables hasCronJobs").split()
        self.assertEqual({key: facts[key] for key in obstacles if facts[key]}, {})
        return survey["start"]

    def migrate(self, role="app", queries=lambda side, role: None):
        """A cutover and a rollback, after each of which the application works."""
        self.start()
        self.cut_over()
        self.assertEqual(self.new("insert into film (title) values ('New') returning id, who()", user=role), f"1001|{role}")
        queries(self.new, role)
        with self.assertRaisesRegex(RuntimeError, FENCED):
            self.old("delete from film")
        self.act("prepare_switch")
        self.act("rollback")
        self.assertEqual(self.old("insert into film (title) select title from film where title = 'new' returning id"), "1002")
        queries(self.old, self.owner)
        self.assertEqual(self.prove(), [])
        self.act("finish")
        self.assertEqual(self.old("select (select count(*) from pg_replication_slots), count(*) from pg_subscription"), "0|0")

    def test_amazon_rds(self):
        self.imitate("rds", "rdsadmin", "shop", "postgres")
        self.follow_guide("Amazon RDS")
        self.assertRegex(self.check()["providerMemberships"][0], r"^postgres \(pg_checkpoint, .*pg_write_all_data, .*rds_superuser\)$")
        self.migrate()
        self.assertEqual(self.new("select count(*) from pg_auth_members where member = 'app'::regrole"), "0")

    def test_cloud_sql(self):
        self.imitate("cloud-sql", "cloudsqladmin", "shop", "app")
        # Cloud SQL lets its customers' roles run this statement, and stock PostgreSQL does not.
        self.follow_guide("Cloud SQL", user="cloudsqladmin")
        self.assertEqual(self.check()["providerObjects"], ["role cloudsqlsuperuser"])
        self.migrate()

    def test_neon(self):
        self.imitate("neon", "cloud_admin", "neondb", "neondb_owner")
        self.follow_guide("Neon")
        self.check()
        self.migrate()

    def test_what_a_role_can_do_only_through_a_providers_membership_is_a_difference(self):
        self.imitate("neon", "cloud_admin", "neondb", "neondb_owner")
        self.old("create role web login bypassrls in role neon_superuser", "alter table film enable row level security", user="cloud_admin")
        self.follow_guide("Neon")
        self.assertEqual(self.act("survey")["start"]["roleDifferences"], [
            "PRIVILEGES OF web IN SCHEMA public: the cluster lacks postgres.roles.web.bypassrls: true, for the rows of TABLE public.film"])
        self.new("alter role web bypassrls", user="postgres")
        self.check()
        self.start()
        grants = "GRANT USAGE ON SEQUENCE public.film_id_seq TO web; GRANT SELECT, INSERT, UPDATE, DELETE ON TABLE public.film TO web"
        self.assertEqual(self.prove(), [f"PRIVILEGES OF web IN SCHEMA public: the cluster lacks {grants}"])
        self.new(grants, user="postgres")
        self.assertEqual(self.prove(), [])

    def test_supabase(self):
        self.imitate("supabase", "supabase_admin", "postgres", "postgres")
        self.old("create table note (id uuid primary key default extensions.uuid_generate_v4(), author uuid references auth.users)",
                 f"insert into note (author) values ('{USER}'), (null)", "alter table note enable row level security",
                 "create function is_mine(uuid) returns bool language sql security definer set search_path = '' as 'select $1 = auth.uid()'",
                 "create policy own on note to authenticated using (is_mine(author))", "create view addresses as select email from auth.users")
        self.cluster.prepare(crm="shop")
        self.run_file(self.cluster, "shop", IMITATIONS / "supabase-auth.sql")
        self.new("create role migrator login", "alter database shop owner to migrator", user="postgres")
        self.follow_guide("Supabase")
        self.assertRegex(self.act("survey")["start"]["roleDifferences"][0],
                         "^PRIVILEGES OF migrator IN SCHEMA auth: the cluster lacks GRANT USAGE ON SCHEMA auth TO migrator; .*auth.users")
        self.run_file(self.cluster, "shop", PARTS / "Services/supabase_developer.sql")
        self.new("grant supabase_privileged_role to migrator", user="postgres")
        self.check()

        def queries(side, role):
            self.assertEqual(side("table addresses", user=role), "first@example.com")
            self.assertEqual(side("set role authenticated", f"set request.jwt.claim.sub = '{USER}'", "select count(*) from note",
                                  user="authenticator"), "1")

        self.migrate("migrator", queries)

    def test_heroku(self):
        self.imitate("heroku", "heroku_admin", "d4m8q1", "u7x2k9")
        options = re.search(r"pg_dump -Fc (.*) -f ", blocks("Heroku")[0])[1].split()
        self.old("grant usage on schema _heroku to public", user="heroku_admin")
        self.new("create extension pg_stat_statements", user="postgres")
        status, messages = self.load_dump(self.dump_source(*options, database=self.database, user=self.owner))
        self.assertEqual((status, messages), (0, [
            *(f"matriarch: the provider's event trigger {name} is not loaded" for name in ("log_drop_ext", "validate_extension")),
            "matriarch: the provider's schema _heroku is not loaded", "matriarch: the objects of the role u7x2k9 belong to app",
            "matriarch: the privileges of the role u7x2k9 are dropped"]))
        self.assertEqual(self.new("insert into film (title) values ('New') returning id, who(), to_regnamespace('_heroku')"), "1001|app|")


if __name__ == "__main__":
    unittest.main()
