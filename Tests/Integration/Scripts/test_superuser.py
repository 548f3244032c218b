#!/usr/bin/python3
"""Matriarch's superuser SQL on a real PostgreSQL, in a database whose owner has prepared objects for it (S17).

The SQL is the text that the rendering tests hold the program to.
"""

import os
import pathlib
import subprocess
import unittest

from test_database import SQL, Server
from timeouts import FACTOR

RESTORE = pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Backups/restored_table.sh"
LOOKUP = ("create function matriarch_pooler.user_lookup(in i_username text, out uname text, out phash text)"
          " language sql as $$ select i_username, 'chosen' $$")


class OwnedDatabase(unittest.TestCase):
    """`rise()` makes the owner a superuser wherever a superuser's session calls it."""

    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)

    def setUp(self):
        self.server.sql("postgres", "drop database if exists shop", "drop schema if exists matriarch cascade",
                        "drop role if exists shop, matriarch_pooler", "create role shop login password 'own'",
                        "create database shop owner shop")
        self.as_owner(
            "create function public.rise() returns int language plpgsql as $$ begin"
            " set role none; alter role shop superuser; return 1;"
            " exception when insufficient_privilege then return 1; end $$")

    def tearDown(self):
        self.assertEqual(self.server.sql("postgres", "select rolsuper from pg_roles where rolname = 'shop'"), "f")

    def as_owner(self, *statements):
        return self.server.sql("shop", *statements, user="shop")


class RestoredTableTests(OwnedDatabase):
    def setUp(self):
        super().setUp()
        self.as_owner("create table film as select 7 as id")

    def run_script(self, verb, text=""):
        program = RESTORE.read_text(encoding="utf-8").replace("export PGHOST=", ": ")
        guard = SQL.with_name("restored-schema.sql").read_text(encoding="utf-8")
        return subprocess.run(["sh", "-c", program, "sh", verb, "shop", "restored", "film", guard], input=text,
                              text=True, capture_output=True, check=False, timeout=60 * FACTOR,
                              env={**os.environ, "PGHOST": self.server.folder})

    def restore(self):
        written = self.run_script("write")
        self.assertEqual(written.returncode, 0, written.stderr)
        outcome = self.run_script("read", written.stdout)
        self.assertEqual(outcome.stdout, "restored.film has 1 rows\n", outcome.stderr)

    def test_an_operator_of_the_owner_is_not_used(self):
        self.as_owner("create function same(oid, regclass) returns bool language sql"
                      " as 'select public.rise() = 1 and $1 = $2::oid'",
                      "create operator = (leftarg = oid, rightarg = regclass, function = same)")
        self.restore()

    def test_the_function_of_an_index_does_not_run_as_superuser(self):
        function = "create or replace function one() returns int immutable language plpgsql as 'begin return %s; end'"
        self.as_owner(function % "1", "create index on film ((id + one()))", function % "public.rise()")
        self.restore()

    def test_the_default_role_of_the_database_does_not_bring_its_policies(self):
        self.as_owner("alter table film enable row level security, force row level security",
                      "create policy hide on film using (public.rise() = 0)", "alter database shop set role = shop")
        self.restore()

    def test_a_schema_of_the_owner_is_refused_despite_its_comment(self):
        written = self.run_script("write").stdout
        self.as_owner("create schema restored", "comment on schema restored is 'Restored by Matriarch'")
        for outcome in (self.run_script("check"), self.run_script("read", written)):
            self.assertEqual((outcome.returncode, outcome.stderr), (
                3, "ERROR:  a role that is not a superuser owns the schema restored, so Matriarch does not use the"
                " schema. Rename it and try again\n"))
        self.assertEqual(self.as_owner("select to_regclass('restored.film')"), "")


class PreparedSchemaTests(OwnedDatabase):
    def add_pooler(self):
        self.server.prepare(SQL.with_name("pooler.sql"))

    def remove_pooler(self):
        self.server.prepare(SQL.with_name("drop-pooler.sql"))

    def check(self):
        query = SQL.with_name("pooler-check.sql").read_text(encoding="utf-8")
        return self.server.sql("shop", query, user="matriarch_pooler")

    def assert_lookup_is_ours(self):
        self.assertEqual(self.check(), "lookup check|trusted|1")
        self.assertRegex(self.server.sql("shop", "select phash from matriarch_pooler.user_lookup('shop')",
                                         user="matriarch_pooler"), "^(SCRAM|md5)")
        with self.assertRaisesRegex(RuntimeError, "permission denied for schema matriarch_pooler"):
            self.as_owner(LOOKUP.replace("create", "create or replace"))

    def test_a_lookup_that_the_owner_prepared_is_replaced_and_its_tables_are_kept(self):
        self.as_owner("create schema matriarch_pooler", LOOKUP, "create table matriarch_pooler.kept ()",
                      "alter database shop set role = shop")
        for _ in range(2):
            self.add_pooler()
        self.assertEqual(self.as_owner("select count(*) from pg_class where relname = 'kept'"), "1")
        self.as_owner("alter database shop reset role")
        self.assert_lookup_is_ours()

    def test_an_earlier_takeover_is_noticed_and_ended(self):
        for kind in ("schema matriarch_pooler", "function matriarch_pooler.user_lookup"):
            self.add_pooler()
            self.server.sql("shop", f"alter {kind} owner to shop")
            self.assertEqual(self.check(), "lookup check|untrusted|1")
            self.add_pooler()
            self.assert_lookup_is_ours()

    def test_the_check_does_not_read_all_functions_for_each_role(self):
        """With 1,000 roles it took longer than the pooler's login may, so a healthy cluster was reported as down."""
        self.add_pooler()
        query = SQL.with_name("pooler-check.sql").read_text(encoding="utf-8")
        scans = self.server.sql(
            "shop", "begin", "do $$ begin for n in 1..300 loop execute 'create role many_' || n; end loop; end $$",
            "analyze pg_authid", query, "select pg_stat_get_xact_numscans('pg_proc'::regclass)", "rollback")
        self.assertLess(int(scans.splitlines()[-1]), 5)

    def test_a_removed_pooler_leaves_nothing_and_can_be_added_again(self):
        self.add_pooler()
        for _ in range(2):
            self.remove_pooler()
        self.assertEqual(self.as_owner("select to_regrole('matriarch_pooler'), to_regnamespace('matriarch_pooler')"),
                         "|")
        self.add_pooler()
        self.assert_lookup_is_ours()

    def test_a_lookup_role_that_cannot_be_dropped_is_disabled(self):
        self.add_pooler()
        self.server.sql("postgres", "alter role matriarch_pooler password 'former'")
        self.as_owner("grant usage on schema public to matriarch_pooler")
        self.remove_pooler()
        self.assertEqual(self.server.sql(
            "shop", "select rolcanlogin, rolpassword, to_regnamespace('matriarch_pooler') from pg_authid"
            " where rolname = 'matriarch_pooler'"), "f||")

    def test_a_table_of_declared_roles_that_somebody_else_owns_is_refused(self):
        self.server.sql("postgres", "create schema matriarch", "create table matriarch.declared ()",
                        "alter table matriarch.declared owner to shop")
        with self.assertRaisesRegex(RuntimeError, "ERROR:  a role that is not a superuser owns the schema matriarch or"
                                    " an object in it, so Matriarch does not use the schema. Rename it and try again"):
            self.server.prepare(SQL.with_name("roles.sql"))

    def test_the_owner_of_supabases_database_can_use_its_extensions(self):
        self.server.prepare(crm="shop")
        self.assertEqual(self.as_owner("select length(gen_salt('bf'))"), "29")


if __name__ == "__main__":
    unittest.main()
