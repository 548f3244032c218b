#!/usr/bin/python3
"""Databases and workloads with which a migration once lost something, failed late, or harmed its source."""

import contextlib
import json
import signal
import subprocess
import sys
import threading
import time
import unittest

import psycopg2
from test_migration import MAIN, PARTS, Migrating, until


class HazardTests(Migrating):
    def test_the_clusters_default_privileges_do_not_open_migrated_tables(self):
        self.new("create role anon", "alter default privileges in schema public grant all on tables to anon", user="postgres")
        self.start()
        self.assertEqual(self.new("select has_table_privilege('anon', 'film', 'delete')"), "f")

    def test_a_rewrite_after_the_proof_stops_the_cutover(self):
        self.start()
        self.assertEqual(self.prove(), [])
        self.old("alter table film alter title type text using upper(title)")
        with self.assertRaises(RuntimeError):
            self.act("cutover")

    def test_the_proof_sees_an_attached_partition(self):
        self.old("create table p (id int primary key) partition by list (id)", "create table p1 (id int primary key)",
                 "insert into p1 values (1)")
        self.start()
        self.old("alter table p attach partition p1 default")
        self.assertNotEqual(self.prove(), [])

    def test_a_trigger_on_an_excluded_table_is_reported(self):
        self.old("create schema auth", "create table auth.users (id int primary key)",
                 "create function welcome() returns trigger language plpgsql as 'begin return new; end'",
                 "create trigger on_sign_up after insert on auth.users for each row execute function welcome()")
        self.request["excludeSchemas"] = ["auth"]
        self.assertIn("on_sign_up", json.dumps(self.act("survey")))

    def test_role_settings_are_reported(self):
        self.old("alter role app in database old set timezone = 'Europe/Berlin'")
        self.assertIn("timezone", json.dumps(self.act("survey")).lower())

    def test_a_lossy_rollback_leaves_usable_sequences(self):
        self.start()
        self.cut_over()
        self.new("insert into film default values")
        self.assertEqual(self.prove(), [])
        self.act("abandon")
        self.old("insert into film default values")

    def test_the_source_releases_the_gate_of_a_silent_leader(self):
        self.start()
        program = subprocess.Popen([sys.executable, "-B", "-c", MAIN], stdin=subprocess.PIPE, text=True, env={
            "PYTHONPATH": f"{PARTS}/Migration:{PARTS}/Postgres/Database", "PGDATA": self.cluster.folder + "/data"})
        try:
            with self.open_transaction(self.source, "old", "delete from film where id = 1"):
                program.stdin.write(json.dumps({**self.request, "action": "prove"}))
                program.stdin.close()
                until(lambda: self.old("select 1 from pg_locks where not granted"))
                program.send_signal(signal.SIGSTOP)
            self.old("set statement_timeout = '20s'", "insert into film default values")
        finally:
            program.kill()
            program.wait()

    def test_a_publication_for_all_tables_is_reported(self):
        self.old("create publication warehouse for all tables", user="postgres")
        survey = json.dumps(self.act("survey"))
        self.old("drop publication warehouse", user="postgres")
        self.assertIn("warehouse", survey)

    def test_short_transactions_with_row_locks_allow_a_proof(self):
        self.start()
        is_done = threading.Event()

        def write(inserts_first):
            with contextlib.closing(psycopg2.connect(host=self.source.folder, dbname="old", user="app")) as connection:
                cursor = connection.cursor()
                while not is_done.is_set():
                    if inserts_first := not inserts_first:
                        cursor.execute("insert into film default values")
                    cursor.execute("select from film where id = 1 for update")
                    time.sleep(0.01)
                    cursor.execute("update film set title = 'x' where id = 1")
                    connection.commit()

        writers = [threading.Thread(target=write, args=[number % 2]) for number in range(8)]
        for writer in writers:
            writer.start()
        try:
            for _ in range(3):
                self.assertEqual(self.prove(), [])
        finally:
            is_done.set()
            for writer in writers:
                writer.join()

    def test_old_rows_may_violate_a_constraint_that_is_not_valid(self):
        self.old("alter table film add check (id > 10) not valid")
        for action in ("load", "publish", "subscribe"):
            self.act(action)
        until(lambda: (progress := self.act("progress"))["error"] or not progress["tablesLeft"])
        self.assertIsNone(self.act("progress")["error"])

    def test_a_materialized_view_of_another_owner_allows_a_rollback(self):
        self.old("create materialized view one as select 1", "alter materialized view one owner to web", user="postgres")
        self.start()
        self.cut_over()
        self.act("prepare_switch")


if __name__ == "__main__":
    unittest.main()
