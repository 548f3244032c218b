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
from unittest import mock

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
        self.prove_beside_writers("select from film where id = 1 for update", proofs=3)

    def test_short_transactions_with_advisory_locks_allow_a_proof(self):
        self.prove_beside_writers("select pg_advisory_xact_lock(1)", proofs=5)

    def prove_beside_writers(self, lock, proofs):
        self.start()
        is_done = threading.Event()

        def write(inserts_first):
            with contextlib.closing(psycopg2.connect(host=self.source.folder, dbname="old", user="app")) as connection:
                cursor = connection.cursor()
                while not is_done.is_set():
                    if inserts_first := not inserts_first:
                        cursor.execute("insert into film default values")
                    cursor.execute(lock)
                    time.sleep(0.01)
                    cursor.execute("update film set title = 'x' where id = 1")
                    connection.commit()

        writers = [threading.Thread(target=write, args=[number % 2]) for number in range(8)]
        for writer in writers:
            writer.start()
        try:
            for _ in range(proofs):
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

    def test_a_generated_replica_identity_is_named_or_keeps_accepting_updates(self):
        self.old("create table t (id int primary key, v int, w int generated always as (v * 2) stored)",
                 "alter table t replica identity full", "insert into t values (1, 1)")
        survey = self.act("survey")
        self.assertEqual(survey["source"]["generatedIdentities"], ["public.t"] * (survey["cluster"]["version"] >= 18))
        if survey["source"]["generatedIdentities"]:
            self.old("alter table t replica identity default")
        self.start()
        self.old("update t set v = 2")
        self.cut_over()
        self.new("update t set v = 3")
        self.assertEqual(self.prove(), [])

    def test_obstacles_that_would_only_show_later_are_named(self):
        self.old("create trigger same before update on film for each row execute function suppress_redundant_updates_trigger()",
                 "alter table film enable always trigger same", "create domain d as int", "alter domain d add check (value > 0) not valid")
        self.old("create table audit ()", user="postgres")
        self.new("revoke temporary on database shop from public")
        self.request["excludeTableData"] = ["public.audit"]
        survey = self.act("survey")
        self.assertEqual([{**survey["source"], **survey["start"]}[key] for key in ("replicaTriggers", "notOwned", "unvalidatedDomains", "roleDifferences")], [
            ["public.film"], ["public.audit"], ["public.d"], ["PRIVILEGES ON DATABASE: TEMPORARY for public only in the source"]])

    def test_names_that_a_later_version_reserves_keep_their_meaning(self):
        self.old('create table "json_table" (id int primary key, "system_user" text check ("system_user" is not null))',
                 """insert into "json_table" values (1, 'a')""", 'grant select ("system_user") on "json_table" to web',
                 'create function "json_value"("json" json) returns int return 1')
        self.start()
        self.old('revoke all on function "json_value" from public')
        self.assertEqual(self.prove(), ["PRIVILEGES ON ROUTINE public.json_value(json): EXECUTE for public only in the cluster"])
        self.new('revoke all on function "json_value" from public')
        self.cut_over()
        self.act("rollback")

    def test_another_version_may_compute_another_generated_value(self):
        self.old("create table t (id int primary key, v text, w tsvector generated always as (to_tsvector('english', v)) stored)",
                 "insert into t values (1, 'added')")
        self.start()
        self.cut_over()

    def test_functions_that_need_a_search_path_are_named_and_the_remedy_works(self):
        self.old("create function f(i int) returns text language sql stable as 'select title from film where id = i'",
                 "create extension unaccent",
                 "create function plain(text) returns text language plpgsql immutable as 'begin return unaccent($1); end'",
                 "alter function f set search_path = public", "alter function plain set search_path = public",
                 "create materialized view mv as select f(1)", "create index on film (plain(title))",
                 "alter function f reset all", "alter function plain reset all")
        survey = self.act("survey")
        named = survey["start"]["pathDependent"]
        self.assertEqual(named, ["public.f(integer)"] * (survey["cluster"]["version"] >= 17) + ["public.plain(text)"])
        self.old(*(f"alter function {name} set search_path = public" for name in named))
        self.start()
        self.cut_over()


class ExitTests(Migrating):
    def test_a_second_attempt_never_opens_the_old_copy(self):
        self.start()
        self.act("finish")
        self.old("alter table film add year int", "delete from film where id > 5")
        cluster = self.act("survey")["cluster"]
        self.assertEqual((cluster["hasLeftovers"], cluster["tables"]), (True, []))
        self.act("discard")
        self.assertEqual(self.new("select last_value from matriarch_migration.fence"), "2")
        self.assertIn(self.source.folder, self.new("table pg_db_role_setting"))
        self.start()
        self.expect_writer("source")
        self.cut_over()
        self.act("finish")
        with self.assertRaisesRegex(RuntimeError, "not the copy of an abandoned migration"):
            self.act("discard")
        self.assertEqual(self.new("select count(*) from film"), "6")

    def test_the_source_takes_over_from_a_lost_cluster(self):
        self.start()
        self.cut_over()
        self.new("insert into film default values")
        self.assertEqual(self.prove(), [])
        self.old("alter subscription matriarch_migration disable", user="postgres")
        self.old("select matriarch_migration.take_over()", user="mover")
        self.assertEqual(self.old("insert into film default values returning id"), "1002")
        self.assertEqual(self.act("monitor")["writableSides"], 2)
        self.act("abandon")
        self.expect_writer("source")

    def test_what_the_source_has_dropped_since_the_first_attempt_is_named(self):
        self.old("create function gone() returns int return 1", "alter database old set timezone = 'Asia/Tokyo'")
        self.start()
        self.act("finish")
        self.old("drop function gone", "alter database old reset all")
        self.act("discard")
        self.start()
        self.assertEqual([text for text in self.prove() if "missing in the source" in text], [
            "FUNCTION public.gone() is missing in the source", "SETTING timezone OF DATABASE is missing in the source"])

    def test_a_rewrite_after_the_cutover_is_named_before_a_rollback(self):
        self.start()
        self.cut_over()
        self.assertEqual(self.act("survey")["replication"]["differences"], [])
        self.new("alter table film alter title type text using upper(title)")
        self.assertIn("was altered", self.act("survey")["replication"]["differences"][0])

    def test_a_lossy_rollback_never_lowers_a_sequence(self):
        self.request.update(source=self.request["sourceAdmin"], roles={"mover": None})
        self.start()
        self.cut_over()
        self.new("insert into film default values", "select setval('film_id_seq', 5)")
        self.assertEqual(self.prove(), [])
        self.act("abandon")
        self.assertEqual(self.old("insert into film default values returning id"), "1002")

    def test_the_monitor_needs_no_secret(self):
        self.start()
        self.new("alter subscription matriarch_migration disable", user="postgres")
        until(lambda: not self.act("monitor")["source"]["isActive"])
        self.old("update film set title = title")
        with mock.patch.dict(self.request, source=None, sourceAdmin=None):
            found = self.act("monitor")
        self.assertEqual((found["writer"], found["writableSides"], found["cluster"]), ("source", 1, None))
        self.assertGreater(min(found["source"]["lagBytes"], found["source"]["retainedBytes"]), 50_000)

    def test_a_migration_with_the_state_of_release_cd3f5436_can_be_finished(self):
        self.old("alter table film add kind varchar(9) check (kind in ('a', 'b'))", "create table note (v text unique not null)",
                 "alter table note replica identity full")
        self.start()
        # That release recorded this digest of how the cluster prints the constraint.
        self.new("""update matriarch_migration.state set value = value - 'equalAt'
            || '{"deviations": {"TABLE public.film": "b12b2575eb11dd3b"}, "identities": {"public.note": "d"}}'""", user="postgres")
        self.cut_over()
        self.act("finish")
        self.assertEqual(self.new("insert into film default values returning id"), "1001")

    def test_a_migration_with_the_state_of_release_150c40b8_can_be_finished(self):
        self.old("alter table film add kind varchar(9) check (kind in ('a', 'b'))")
        self.start()
        state = json.loads((PARTS.parents[2] / "Tests/Compatibility/150c40b8/records/migration-state.json").read_text())
        self.new("update matriarch_migration.state set value = (select jsonb_object_agg(k, v) from jsonb_each(value) e (k, v)"
                 f" where k in {tuple(state)})", user="postgres")
        self.old("drop function matriarch_migration.take_over", user="mover")
        # That release let default privileges open the copy.
        self.new("grant select on film to web")
        self.assertEqual(self.prove(), ["PRIVILEGES ON TABLE public.film: SELECT for web only in the cluster"])
        self.new("revoke all on film from web")
        self.cut_over()
        self.expect_writer("cluster")


class ManyTablesTests(Migrating):
    def test_2000_tables_migrate(self):
        self.old("""do $$ begin for g in 1..2000 loop execute format(
            'create table t%s (id bigserial primary key, v text unique, w int); create index on t%1$s (w)', g); commit; end loop; end $$""")
        self.start()
        self.cut_over()
        self.expect_writer("cluster")


if __name__ == "__main__":
    unittest.main()
