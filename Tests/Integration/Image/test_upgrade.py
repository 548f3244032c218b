"""The programs of a major upgrade, from PostgreSQL 15 to 17."""

import json
import os
import pathlib
import subprocess

from member import DATA, PROGRAMS, SHARED, SOURCES, Member, install, pg_ctl, run, sql

SYSTEM = "select system_identifier from pg_control_system()"


def program(name, *words, **variables):
    return run("python3", "-B", SOURCES / f"Upgrade/upgrade_{name}.py", *words, **variables, TZ="Europe/Berlin",
               PYTHONPATH=f"{os.getcwd()}:{SOURCES}/Database", UPGRADE_PROGRAMS=str(PROGRAMS), UPGRADE_SHARED=str(SHARED),
               UPGRADE_PATRONI_CONFIGURATION="/run/postgres.yml", UPGRADE_UPDATED="timescaledb,pg_cron,set_user",
               UPGRADE_RECREATED="pg_repack,pg_stat_kcache,pgaudit")


class UpgradeTests(Member):
    @classmethod
    def setUpClass(cls):
        pathlib.Path("/etc/service/patroni/run").write_text("#!/bin/sh\nexec chpst -u postgres sleep infinity\n")
        pathlib.Path("/etc/service/patroni/finish").unlink()
        cls.supervisor = subprocess.Popen(["runsv", "patroni"], cwd="/etc/service")

    def setUp(self):
        super().setUp()
        run("tee", "/run/postgres.yml", text=f"name: one\npostgresql:\n  bin_dir: {PROGRAMS}/15/bin\n")

    def expect_version(self, version):
        self.assertEqual(sql("insert into film default values; select count(*), current_setting('server_version_num')::int / 10000 from film"),
                         f"2|{version}")
        self.assertIn(f"/{version}/bin", pathlib.Path("/run/postgres.yml").read_text())
        self.assertFalse(DATA.with_name("data.upgrade").exists())

    def test_an_upgrade_changes_only_the_version_whatever_tz_is(self):
        zone = sql("show timezone")
        program("steps", "prepare", 17)
        program("cutover", 17)
        program("steps", "analyze")
        self.assertEqual(json.loads(program("steps", "extensions"))["problems"], [])
        self.assertEqual(sql("show timezone"), zone)
        self.assertEqual((DATA.parent / "commits").read_text().split(), [sql(SYSTEM)])
        self.expect_version(17)

    def test_differences_and_extensions_that_stay_outdated_are_reported(self):
        sql("create view slow as table pg_stat_statements; alter system set work_mem = '9MB'; select pg_reload_conf()")
        program("steps", "prepare", 17)
        sql("alter system reset work_mem; grant select on film to public; alter table film alter kind set default 'a'")
        program("cutover", 17)
        for _ in range(2):
            problems = json.loads(program("steps", "extensions"))["problems"]
            self.assertIn("the extension pg_stat_statements in the database shop cannot be updated", problems[0])
            self.assertEqual(problems[1:], [
                "the parameter work_mem has changed from 9216 to 4096",
                "in the database shop, PRIVILEGES ON TABLE public.film OF app: SELECT for public only in the new version",
                "in the database shop, TABLE public.film differs between the old version and the new version"])

    def test_a_silent_client_does_not_delay_the_shutdown(self):
        # The archiver runs during the shutdown, and leaves a connection open that sends nothing.
        sql("""alter system set authentication_timeout = 600; alter system set archive_mode = on; alter system set archive_command =
            $$bash -c 'if grep -q stopping postmaster.pid; then exec 5<> /dev/tcp/127.0.0.1/5432; setsid -f sleep 900; sleep 1; fi'$$""")
        pg_ctl("restart")
        program("steps", "prepare", 17)
        program("cutover", 17)
        self.expect_version(17)

    def test_a_failure_before_the_commit_keeps_the_old_version(self):
        program("steps", "prepare", 17)
        sql("create table calls (function regproc)")
        with self.assertRaisesRegex(RuntimeError, "rolled back.*public.calls.function"):
            program("cutover", 17)
        self.assertFalse((DATA.parent / "commits").exists())
        self.expect_version(15)

    def test_a_failure_after_the_commit_reverts_the_commit(self):
        system = sql(SYSTEM)
        program("steps", "prepare", 17)
        with self.assertRaisesRegex(RuntimeError, "rolled back.*shared_buffers"):
            program("cutover", 17, FAIL_AFTER_COMMIT="1")
        self.assertEqual([commit == system for commit in (DATA.parent / "commits").read_text().split()], [False, True])
        self.expect_version(15)

    def test_the_rehearsal_updates_timescaledb_first_and_recreates_pg_repack_and_pgaudit(self):
        for name in ("timescaledb", "pg_repack", "pgaudit"):
            install(name, 1, 15)
            sql(f"create extension {name}")
            install(name, 2, 17)
        install("timescaledb", 2, 15)
        pg_ctl("stop")
        self.assertEqual(json.loads(program("rehearsal", "upgrade", 17, "image"))["problems"], [])
        self.assertEqual(sql("select count(*) from pg_extension where extversion = '2'", f"host={DATA.parent}/upgrade dbname=shop"), "3")
