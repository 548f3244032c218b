#!/usr/bin/python3
"""The SQL of declared roles and databases, on a real PostgreSQL: who may do what afterwards, and what a plan sees.

The SQL is the text that the rendering tests hold the program to.
"""

import concurrent.futures
import json
import os
import pathlib
import subprocess
import unittest

from test_database import SQL, Server
from timeouts import FACTOR

PARTS = pathlib.Path(__file__).parents[3] / "Sources/Core/Parts"
RIGHTS = (PARTS / "Postgres/Roles/rights.sql").read_text(encoding="utf-8")


class RoleTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)

    def setUp(self):
        self.server.sql("postgres", "drop database if exists shop", "drop schema if exists matriarch cascade",
                        'drop role if exists shop, shop2, web, reports, guest, "reads:shop", "writes:shop"',
                        "create database shop")
        self.server.sql("shop", "create table old (id serial)", "create schema metric_helpers",
                        "create table metric_helpers.spilos ()")
        self.apply()

    def apply(self):
        self.server.prepare(SQL.with_name("roles.sql"), **{"RIGHTS\n": RIGHTS})

    def piped(self, words, text="", **more):
        return subprocess.run(words, input=text, text=True, capture_output=True, check=False, timeout=60 * FACTOR,
                              env={**os.environ, "PGHOST": self.server.folder, **more})

    def look(self):
        text = (PARTS / "Postgres/Roles/catalog.sql").read_text(encoding="utf-8")
        return json.loads(self.piped(["psql", "-XqAt", "-U", "postgres"], text).stdout)

    def lacking(self):
        return self.server.sql("shop", RIGHTS).splitlines()

    def refuses(self, user, statement):
        with self.assertRaisesRegex(RuntimeError, "permission denied"):
            self.server.sql("shop", statement, user=user)

    def test_the_grants_wait_for_the_standby_once_and_at_their_end(self):
        def require_standby(name):
            self.server.sql("postgres", f"alter system set synchronous_standby_names = '{name}'", "select pg_reload_conf()")

        self.server.sql("shop", 'revoke all on old, old_id_seq from "reads:shop", "writes:shop"')
        self.addCleanup(require_standby, "")
        require_standby("absent")
        # The checkpointer is the process that makes commits wait.
        self.server.sql("postgres", "checkpoint", "checkpoint")
        text = SQL.with_name("roles.sql").read_text(encoding="utf-8")
        grants = text[text.index("SET jit = off;"):].replace("RIGHTS\n", RIGHTS)
        with concurrent.futures.ThreadPoolExecutor() as threads:
            run = threads.submit(self.piped, ["psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "shop"], grants)
            while not run.done() and not self.server.sql("postgres", "select pid from pg_stat_activity where wait_event = 'SyncRep'"):
                pass
            self.assertEqual((run.done(), self.lacking()), (False, []))
            require_standby("")
        self.assertEqual(run.result().returncode, 0)

    def test_rights_hold_for_tables_that_were_there_and_for_those_that_come(self):
        self.server.sql("shop", "create schema later", "create table later.new (id serial)", user="shop")
        for table in ("old", "later.new"):
            self.server.sql("shop", f"insert into {table} default values", f"update {table} set id = 7", user="web")
            self.assertEqual(self.server.sql("shop", f"table {table}", user="reports"), "7")
            self.refuses("reports", f"delete from {table}")
            self.refuses("web", f"truncate {table}")
        self.refuses("reports", "table metric_helpers.spilos")
        self.assertEqual(self.lacking(), [])

    def test_a_plan_sees_attributes_and_locales(self):
        self.server.sql("postgres", "alter role web createdb bypassrls")
        seen = self.look()
        self.assertEqual([seen["roles"][name]["attributes"] for name in ("web", "shop")], [["createdb", "bypassrls"], []])
        self.assertIn("superuser", seen["roles"]["postgres"]["attributes"])
        self.assertLessEqual({"C", "POSIX"}, set(seen["locales"]))
        self.assertEqual(seen["databases"]["shop"]["locale"], self.server.sql(
            "shop", "select datcollate from pg_database where datname = 'shop'"))

    def test_a_plan_sees_which_role_another_one_acts_as(self):
        self.server.sql("postgres", "create role shop2 login in role shop", 'alter role shop2 set "role" = \'shop\'')
        self.assertEqual(self.look()["roles"]["shop2"]["settings"], {"role": "shop"})
        self.server.sql("shop", "create table second ()", user="shop2")
        self.assertEqual(self.server.sql("shop", "select tableowner from pg_tables where tablename = 'second'"), "shop")

    def test_the_first_table_of_another_role_is_noticed(self):
        self.server.sql("shop", "create role guest login", "create schema authorization guest")
        self.server.sql("shop", "create table guest.first ()", user="guest")
        self.assertIn('GRANT SELECT ON guest.first TO "reads:shop"', self.lacking())
        self.apply()
        self.server.sql("shop", "create table guest.second ()", user="guest")
        self.assertEqual(self.lacking(), [])

    def test_tables_of_a_member_of_the_owner_can_be_read_at_once(self):
        self.server.sql("shop", "create role guest login in role shop")
        self.apply()
        self.server.sql("shop", "create table first ()", user="guest")
        self.assertEqual(self.server.sql("shop", "select count(*) from first", user="reports"), "0")

    def test_what_extensions_and_spilo_make_later_is_not_theirs(self):
        self.server.sql("shop", "create extension pg_buffercache", "create table metric_helpers.later ()",
                        "create table of_a_migration ()")
        self.assertEqual(sorted(self.lacking()), [f'REVOKE ALL ON pg_buffercache FROM "{right}:shop"'
                                                  for right in ("reads", "writes")])
        self.apply()
        self.refuses("reports", "table pg_buffercache")
        self.refuses("web", "table metric_helpers.later")
        self.assertEqual(self.server.sql("shop", "select count(*) from of_a_migration", user="reports"), "0")

    def test_the_verifier_lets_its_password_in_and_no_other(self):
        self.server.sql("postgres", f"copy (values ('local all shop scram-sha-256'), ('local all all trust'))"
                        f" to '{self.server.folder}/data/pg_hba.conf'", "select pg_reload_conf(), pg_sleep(0.2)")
        self.addCleanup(self.server.sql, "postgres",
                        f"copy (select 'local all all trust') to '{self.server.folder}/data/pg_hba.conf'",
                        "select pg_reload_conf(), pg_sleep(0.2)")
        for password, status in (("it's \\ schön", 0), ("another", 2)):
            outcome = self.piped(["psql", "-Xw", "-U", "shop", "-c", "select digest('', 'md5')"], PGPASSWORD=password)
            self.assertEqual(outcome.returncode, status, outcome.stderr)

    def test_a_password_that_was_set_by_hand_has_no_mark(self):
        seen = self.look()
        self.assertEqual([seen["databases"]["shop"][key] for key in ("owner", "given")], ["shop", ["pgcrypto"]])
        self.assertEqual(seen["roles"]["web"], {"login": True, "inherits": True, "connections": 5, "attributes": [],
                                                "groups": ["writes:shop"], "given": ["writes:shop"],
                                                "givenKeys": ["login"], "hasGivenLogin": True})
        self.assertEqual(seen["databases"]["shop"]["givenKeys"], ["owner"])
        self.assertIn("mark", seen["roles"]["shop"])
        self.assertNotIn("SCRAM", json.dumps(seen))
        self.server.sql("postgres", "alter role shop password 'by hand'")
        self.assertNotIn("mark", self.look()["roles"]["shop"])
        self.assertTrue(self.look()["roles"]["shop"]["hasGivenPassword"])

    def test_a_role_is_dropped_only_once_nothing_belongs_to_it(self):
        self.server.sql("shop", "create table kept ()", user="shop")
        self.server.sql("postgres", "alter database shop owner to postgres")
        self.assertEqual(self.look()["roles"]["shop"]["ties"], {"shop": "objects"})
        with self.assertRaisesRegex(RuntimeError, "cannot be dropped"):
            self.server.prepare(SQL.with_name("drop-role.sql"))
        self.server.sql("shop", "alter table kept owner to postgres")
        for _ in range(2):
            self.server.prepare(SQL.with_name("drop-role.sql"))
        self.assertNotIn("shop", self.look()["roles"])
        self.assertEqual(self.server.sql("shop", "select count(*) from kept"), "0")

    def test_a_dropped_database_takes_its_groups_along_and_the_drop_can_be_repeated(self):
        for _ in range(2):
            self.server.prepare(SQL.with_name("drop-database.sql"))
        seen = self.look()
        self.assertNotIn("shop", seen["databases"])
        self.assertEqual(self.server.sql("postgres", "select count(*) from pg_roles where rolname like '%:shop'"), "0")
        self.assertIn("web", seen["roles"])

    def table(self, verb, name, text=""):
        program = (PARTS / "Backups/restored_table.sh").read_text(encoding="utf-8")
        program = program.replace("export PGHOST=", ": ")
        guard = SQL.with_name("restored-schema.sql").read_text(encoding="utf-8")
        return self.piped(["sh", "-c", program, "sh", verb, "shop", "restored", name, guard], text)

    def test_a_restored_table_has_its_rows_and_is_its_owners_alone(self):
        name = '"Odd :x\'%s"'
        # Its check ran as superuser.
        self.server.sql("shop", "create domain own as numeric[] check (user = 'shop')", "create type mood as enum ('ok')",
                        f'create table {name} ("a b" varchar(9), n own, m mood default \'ok\','
                        " twice int generated always as (2) stored)",
                        f"insert into {name} values (E'\\\\.\\nü', '{{1.50}}'), (null, null)", user="shop")
        self.server.sql("shop", "create publication everything for all tables")
        self.assertEqual(self.table("check", name).returncode, 0)
        written = self.table("write", name).stdout
        self.table("read", name, written[:written.index("COMMIT")])
        self.assertEqual(self.server.sql("shop", "select to_regnamespace('restored')"), "")
        outcome = self.table("read", name, written)
        self.assertEqual(outcome.stdout, f"restored.{name} has 2 rows\n", outcome.stderr)
        self.assertEqual(self.server.sql("shop", f"table restored.{name}", user="shop"),
                         self.server.sql("shop", f"table {name}"))
        self.refuses("reports", f"table restored.{name}")
        self.assertEqual(self.server.sql("shop", "table pg_publication_tables").count("restored"), 0)
        self.assertEqual(self.lacking(), [])
        self.assertIn("already exists", self.table("check", f"public.{name}").stderr)
        self.assertEqual(self.table("write", "nothing").stderr,
                         "matriarch: table nothing did not exist in database shop at that time\n")


if __name__ == "__main__":
    unittest.main()
