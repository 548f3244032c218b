#!/usr/bin/python3
"""Who leads after two members took writes, on a real PostgreSQL and a real S3 store.

`make test-deps` installs both. Patroni is played by the settings that it starts Postgres with.
"""

import shutil
import socket
import subprocess
import time
import unittest

from archive_lab import PROJECT, Member, Store, new_folder
from test_database import OWNER
from timeouts import FACTOR

PROGRAMS = {file.stem: file for file in PROJECT.glob("Sources/Core/Parts/Postgres/*/*.sh")}


class OwnTimelineTests(unittest.TestCase):
    """`leads` and `parted` both took writes. `kept` followed the first, and the store has the timeline of
    the second, which began after the last checkpoint of all."""

    @classmethod
    def setUpClass(cls):
        cls.folder = new_folder(cls)
        cls.store = Store(cls.folder)
        cls.addClassCleanup(cls.store.stop)
        # It refuses everybody, as nobody listens there.
        closed = socket.socket()
        cls.addClassCleanup(closed.close)
        closed.bind(("127.0.0.1", 0))
        cls.nowhere = f"http://127.0.0.1:{closed.getsockname()[1]}"
        cls.members = {}
        for name in ("leads", "kept", "follows", "parted"):
            member = cls.members[name] = Member(cls.folder, name, cls.store.port)
            if name == "leads":
                member.create()
                member.sql("create table film (title text)")
                continue
            cls.members["leads"].run(
                "pg_basebackup", "-h", cls.folder / "leads", "-U", "postgres", "-R", "-c", "fast",
                "-D", member.data)
            member.archive_by_itself()
            member.run_server()
        leads, parted = cls.members["leads"], cls.members["parted"]
        cls.until(parted, "select count(*) from pg_stat_wal_receiver where status = 'streaming'", "1")
        parted.sql("select pg_promote()", "insert into film values ('of parted')")
        leads.sql("insert into film values ('of leads')")
        for name in ("kept", "follows"):
            cls.until(cls.members[name], "select title from film", "of leads")
        for _ in range(3):
            parted.sql("insert into film values ('of parted')", "select pg_switch_wal()")
        assert parted.archive("flush") == (0, "", "")
        for member in cls.members.values():
            member.stop_server()

    @staticmethod
    def until(member, question, answer):
        for _ in range(300):
            if member.sql(question) == answer:
                return
            time.sleep(0.1)
        raise RuntimeError(f"{question} is not {answer}")

    def copy(self, name, beside=None):
        """A member of its own with that data, and with the store as it was: another test's timelines would
        be in its way, where the store answers too late."""
        member = Member(self.folder, f"{name}{len(list(self.folder.iterdir()))}", self.store.port)
        subprocess.run(["cp", "-a", self.members[name].data, member.data], **OWNER, check=True)
        member.archive_by_itself()
        if not beside:
            shutil.copytree(self.store.objects / "shop", self.store.objects / member.folder.name)
        member.set(WALG_S3_PREFIX=f"s3://bucket/{(beside or member).folder.name}")
        return member

    def tell(self, member):
        """Its timeline, and the end of its log."""
        said = self.program(member, "data_copy").stdout
        facts = dict(line.split(" ", 1) for line in said.splitlines() if " " in line)
        return facts["timeline"], facts["end"]

    def program(self, member, name, *words):
        return subprocess.run(
            ["sh", PROGRAMS[name], *words], **OWNER, cwd=member.folder, text=True,
            env={**member.environment(), "ARCHIVE": str(member.folder / "backups/archive")},
            capture_output=True, timeout=120 * FACTOR, check=False)

    def lead(self, member):
        """As Patroni does it: a standby at first, which follows the newest timeline there is."""
        (member.data / "standby.signal").touch()
        if OWNER:
            shutil.chown(member.data / "standby.signal", **OWNER)
        with open(member.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write("recovery_target_timeline = latest\nprimary_conninfo = ''\n")
        member.run_server()
        self.addCleanup(member.stop_server)
        member.sql("select pg_promote()")
        # The next one begins when this one is silent, as all members are stopped then.
        self.assertEqual(member.archive("flush"), (0, "", ""))
        return set(member.sql("select title from film").splitlines())

    def begin(self, member, *more, newest="2"):
        chosen = self.tell(member)
        outcome = self.program(member, "own_timeline", "begin", *chosen, newest, *more)
        self.assertEqual((outcome.returncode, outcome.stderr), (0, ""))
        return chosen

    def test_data_that_follows_another_one_is_noticed(self):
        # As `kept` does without a timeline of its own, if the store answers in time.
        outcome = self.program(self.copy("parted"), "own_timeline", "check",
                               *self.tell(self.copy("kept")))
        self.assertEqual(outcome.returncode, 1)
        self.assertRegex(outcome.stderr,
                         "^The data left timeline 1 at .*, but the plan expected WAL up to ")

    def test_data_that_was_restored_to_an_earlier_point_is_noticed(self):
        member = self.copy("parted")
        (member.data / "pg_wal/00000004.history").write_text("1\t0/10000000\n\n2\t1/0\n\n3\t0/900000\n")
        (member.data / "pg_wal/000000040000000000000009").touch()
        self.assertEqual(self.program(member, "own_timeline", "check", "1", "0/900000").returncode, 0)
        outcome = self.program(member, "own_timeline", "check", "1", "0/A00000")
        self.assertEqual((outcome.returncode, outcome.stderr),
                         (1, "The data left timeline 1 at 0/900000, but the plan expected WAL up to 0/A00000.\n"))

    def test_the_kept_one_leads_with_its_own_rows_and_others_follow(self):
        kept = self.copy("kept")
        chosen = self.begin(kept, "copy")
        # Given again after an answer that was lost.
        self.program(kept, "own_timeline", "begin", *chosen, "2", "copy")
        (aside,) = kept.folder.glob("data.aside-*")
        self.assertEqual(self.lead(kept), {"of leads"})
        self.assertEqual(self.program(kept, "own_timeline", "check", *chosen).returncode, 0)

        follows = self.copy("follows", beside=kept)
        with open(follows.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write(f"primary_conninfo = 'host={kept.folder} user=postgres'\n")
        follows.run_server()
        self.addCleanup(follows.stop_server)
        kept.sql("insert into film values ('new')")
        self.until(follows, "select string_agg(title, ', ') from film", "of leads, new")

        # The old data can still be started, as it was.
        old = Member(self.folder, "old", self.store.port)
        aside.rename(old.data)
        self.assertEqual(self.tell(old), chosen)

    def test_a_leader_leads_again_that_was_killed_or_wrote_its_checkpoint_after_the_fork(self):
        killed, ended = self.copy("leads"), self.copy("leads")
        ended.run_server()
        ended.sql("checkpoint")
        ended.run("pg_ctl", "-D", ended.data, "-m", "fast", "-w", "stop")
        for leads in (killed, ended):
            self.begin(leads)
            self.assertEqual(self.lead(leads), {"of leads"})

    def test_it_leads_also_while_the_store_is_down(self):
        kept = self.copy("kept")
        kept.set(AWS_ENDPOINT=self.nowhere)
        self.begin(kept)
        kept.set(AWS_ENDPOINT=f"http://127.0.0.1:{self.store.port}")
        self.assertEqual(self.lead(kept), {"of leads"})

    def test_it_takes_no_number_that_a_silent_store_has(self):
        # As where the data of `parted` could not be read, or is set aside already.
        kept = self.copy("kept")
        kept.set(AWS_ENDPOINT=self.nowhere)
        self.begin(kept, newest="1")
        kept.set(AWS_ENDPOINT=f"http://127.0.0.1:{self.store.port}")
        self.assertEqual(self.lead(kept), {"of leads"})

    def test_data_that_has_changed_since_is_refused(self):
        kept = self.copy("kept")
        outcome = self.program(kept, "own_timeline", "begin", "1", "7/0", "2")
        self.assertEqual(outcome.returncode, 1)
        self.assertIn("but the plan expected WAL up to 7/0", outcome.stderr)


if __name__ == "__main__":
    unittest.main()
