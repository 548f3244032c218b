#!/usr/bin/python3
"""Entries of `reads` and `writes` that name schemas or leave out tables, on a real PostgreSQL."""

import hashlib
import json
import os
import pathlib
import subprocess
import unittest

from test_database import SQL, Server
from timeouts import FACTOR

ROLES = pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Postgres/Roles"
SERVICES = ROLES.parents[1] / "Services"


def program(name, **parameters):
    """What `SQLProgram.text` makes of a file."""
    lines = (ROLES / name).read_text(encoding="utf-8").splitlines(keepends=True)
    escapes = str.maketrans({"\\": "\\\\", "'": "''", "\n": "\\n"})
    return "".join([f"\\set {key} '{value.translate(escapes)}'\n" for key, value in parameters.items()]
                   + [line for line in lines if not line.lstrip().startswith("-- ")])


def role_name(group):
    return f"{group.split()[0]}:{hashlib.sha256(group.encode()).hexdigest()[:12]}"


class LimitTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)
        cls.server.sql("postgres", "create role shop login", "create role analyst login")

    def setUp(self):
        self.server.sql("postgres", "create database shop owner shop")
        self.addCleanup(self.drop)
        self.owner("create schema reports", "create schema private", "create table orders (id serial)",
                   "create table tokens (id serial)", "create table reports.daily ()", "create table private.keys ()")

    def drop(self):
        self.server.prepare(SQL.with_name("drop-database.sql"), **{"DELETE FROM": "-- "})
        self.assertEqual(self.server.sql("postgres", "select rolname from pg_roles where rolname ~ ':'"), "")

    def owner(self, *statements):
        self.server.sql("shop", *statements, user="shop")

    def psql(self, database, text):
        outcome = subprocess.run(
            ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "-d", database], input=text, text=True,
            capture_output=True, check=False, timeout=60 * FACTOR,
            env={**os.environ, "PGHOST": self.server.folder, "PGOPTIONS": "--search_path=pg_catalog --jit=off"})
        self.assertEqual(outcome.returncode, 0, outcome.stderr)
        return outcome.stdout.splitlines()

    def declare(self, group):
        name = role_name(group)
        self.server.sql("postgres", f'create role "{name}" role analyst', f"""comment on role "{name}" is '{group}'""")
        self.apply()
        return name

    def look(self, *named):
        nothing = "SELECT 1 WHERE false"
        text = program("catalog.sql") + program(
            "catalog_contents.sql", wanted='["shop"]', all_others="false", extension_usage=nothing,
            api_defaults=program(SERVICES / "api_defaults.sql"), open_tables=program(SERVICES / "open_tables.sql"),
            rights=program("rights.sql"), named=json.dumps({"shop": named} if named else {}),
            absent_names=program("absent_names.sql"), session="0", sessions="1")
        catalog, contents = map(json.loads, self.psql("postgres", text))
        return {**catalog, **contents}

    def apply(self):
        """One pass must be enough for an empty plan."""
        self.psql("shop", program("rights.sql") + "\\gexec\n")
        self.assertEqual(self.look()["lacking"], 0)

    def granted(self):
        return set(self.server.sql("shop", "select oid::regclass from pg_class where oid >= 16384 and relkind <> 'i'"
                                   " and has_any_column_privilege('analyst', oid, 'select')").split())

    def test_listed_schemas_are_covered_with_their_future_tables_and_no_other(self):
        self.declare("reads:shop (schemas: later, reports)")
        self.owner("create table reports.new ()", "create table private.new ()", "create table new ()",
                   "create schema other", "create table other.new ()")
        self.assertEqual(self.granted(), {"reports.daily", "reports.new"})
        self.assertEqual(self.look()["lacking"], 0)
        self.owner("create schema later", "create table later.new ()", "alter table reports.new rename to moved",
                   "alter table reports.moved set schema public")
        self.apply()
        self.assertEqual(self.granted(), {"reports.daily", "later.new"})
        self.assertEqual(self.server.sql("shop", "select count(*) from later.new", user="analyst"), "0")

    def test_a_recreated_exception_is_never_granted(self):
        self.declare("reads:shop (schemas: public, reports; except: public.tokens)")
        before = {"orders", "orders_id_seq", "reports.daily"}
        self.owner("drop table tokens", "create table tokens (id serial)", "create table new ()")
        self.assertEqual(self.granted(), before)
        self.assertEqual(self.look()["lacking"], 1)
        self.apply()
        self.assertEqual(self.granted(), before | {"new"})

    def test_partitions_parents_and_views_are_left_out_with_their_table(self):
        self.owner("create table child () inherits (tokens)", "create view direct as table child",
                   "create materialized view reports.indirect as select count(*) from direct",
                   'create table log (n int) partition by list (n)', "create view of_parent as table log",
                   'create table "Log1" partition of log for values in (1) partition by list (n)',
                   'create table leaf partition of "Log1" default', "create table log2 partition of log default",
                   "create view harmless as table orders")
        self.declare("reads:shop (except: public.Log1, public.tokens)")
        self.assertEqual(self.granted(), {"orders", "orders_id_seq", "reports.daily", "private.keys", "log2", "harmless"})

    def test_a_misspelled_exception_grants_nothing_and_is_reported(self):
        self.declare("reads:shop (except: public.tokns)")
        self.assertEqual(self.granted(), set())
        self.assertEqual(self.look("public.tokns", "public.tokens", "reports", "orders")["absentNames"],
                         ["orders", "public.tokns"])

    def test_a_renamed_exception_is_not_granted_under_its_new_name(self):
        self.declare("reads:shop (except: public.tokens)")
        before = self.granted()
        self.owner("alter table tokens rename to sessions")
        self.apply()
        self.assertEqual(self.granted(), before)

    def test_privileges_beyond_the_limits_are_drift_and_are_revoked(self):
        name = self.declare("writes:shop (schemas: public; except: public.tokens)")
        self.server.sql("shop", "insert into orders default values", user="analyst")
        for grant in ("grant select on tokens", "grant select (id) on tokens", "grant usage on schema private",
                      "grant select on private.keys", "alter default privileges grant select on tables"):
            self.owner(f'{grant} to "{name}"')
            self.assertEqual(self.look()["lacking"], 1, grant)
            self.apply()
        self.assertEqual(self.granted(), {"orders", "orders_id_seq"})

    def test_a_changed_comment_widens_nothing_and_is_seen(self):
        group = "reads:shop (schemas: reports)"
        name = self.declare(group)
        self.assertEqual(self.look()["roles"]["analyst"]["groups"], [group])
        self.assertIn(group, self.look()["roles"])
        for comment in ("null", "'reads:shop (schemas: private)'"):
            self.server.sql("postgres", f'comment on role "{name}" is {comment}')
            self.apply()
            self.assertEqual(self.granted(), {"reports.daily"})
            self.assertEqual(self.look()["roles"]["analyst"]["groups"], [name])

    def test_a_group_is_dropped_once_it_has_no_members_and_owns_nothing(self):
        group = "reads:shop (schemas: reports)"
        name = self.declare(group)
        for statement, is_kept in (
                ("select", True),
                (f'revoke "{name}" from analyst; alter table orders owner to "{name}"', True),
                ("alter table orders owner to shop", False), ("select", False)):
            self.server.sql("shop", statement)
            self.psql("postgres", program("drop_unused_group.sql", group_name=name, database="shop",
                                          session="SET role = none;\nSET lock_timeout = '10s';\n"))
            self.assertEqual(group in self.look()["roles"], is_kept, statement)

    def test_open_tables_are_reported_once_the_public_role_exists(self):
        self.assertNotIn("openTables", self.look())
        self.server.sql("shop", "create role anon", "grant select on orders to anon",
                        "alter default privileges in schema public grant select on tables to anon")
        self.addCleanup(self.server.sql, "shop", "drop owned by anon", "drop role anon")
        self.assertEqual(self.look()["openTables"]["tables"], ["public.orders"])


if __name__ == "__main__":
    unittest.main()
