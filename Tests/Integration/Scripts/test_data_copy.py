#!/usr/bin/python3
"""data_copy.sh on the WAL of a real PostgreSQL. Unread WAL must not count as free of commits (S6)."""

import os
import re
import subprocess
import unittest

from archive_lab import PATIENCE, PROJECT, Member, new_folder, wait_for
from test_database import OWNER

SCRIPT = PROJECT / "Sources/Core/Parts/Postgres/Rollout/data_copy.sh"
SEGMENT = 1 << 20
POSITION = "select pg_current_wal_insert_lsn()"
COMMIT = "insert into film values (1)"
# More than one segment of WAL without a commit.
FILLER = "begin; insert into film select 1, repeat('x', 1500) from generate_series(1, 800); rollback"


def segment(timeline, position):
    high, low = (int(part, 16) for part in position.split("/"))
    return f"{timeline:08X}{high:08X}{low // SEGMENT:08X}"


class DataCopyTests(unittest.TestCase):
    """A member that was promoted twice. It has two commits on the first timeline and two on the second. No commit
    comes after the position `quiet`, on the second timeline. `base` is a copy of its data from before those commits,
    and `crashed` is a copy after a crash."""

    @classmethod
    def setUpClass(cls):
        cls.folder = new_folder(cls)
        cls.member = member = Member(cls.folder, "member", port=0)
        member.create()
        member.sql("alter system set archive_command = 'true'", "alter system set wal_keep_size = '100MB'",
                   "alter system reset restore_command", "select pg_reload_conf()", "create table film (id int, title text)")
        member.stop_server("fast")
        cls.base = cls.folder / "base"
        subprocess.run(["cp", "-a", member.data, cls.base], check=True)
        member.run_server()
        cls.first = member.sql(POSITION)
        cls.old_file = segment(1, member.sql(FILLER, POSITION, FILLER))
        member.sql(COMMIT, FILLER, COMMIT)
        cls.promote()
        member.sql(COMMIT, FILLER, COMMIT, FILLER)
        cls.quiet = member.sql(POSITION)
        member.sql(FILLER, FILLER)
        cls.promote()
        cls.third = member.sql(POSITION)
        cls.new_file = segment(3, member.sql(FILLER, POSITION, FILLER))
        member.sql("checkpoint")
        cls.since_checkpoint = [segment(3, member.sql(FILLER, POSITION)) for _ in range(5)]
        member.stop_server("immediate")
        cls.crashed = cls.folder / "crashed"
        subprocess.run(["cp", "-a", member.data, cls.crashed], check=True)
        member.run_server()
        member.stop_server("fast")

    @classmethod
    def promote(cls):
        cls.member.stop_server("fast")
        subprocess.run(["touch", cls.member.data / "standby.signal"], **OWNER, check=True)
        cls.member.run_server()
        cls.member.sql("select pg_promote()")

    def setUp(self):
        self.data = self.folder / self.id().rpartition(".")[2]
        subprocess.run(["cp", "-a", self.member.data, self.data], check=True)
        self.wal = self.data / "pg_wal"

    def read(self, *arguments, shell="sh"):
        temporary = self.data / "temporary"
        temporary.mkdir()
        outcome = subprocess.run(
            [shell, SCRIPT, *arguments], env={"PATH": "/usr/bin:/bin", "PGDATA": self.data, "TMPDIR": temporary},
            capture_output=True, text=True, timeout=PATIENCE, check=True)
        self.assertEqual(outcome.stderr, "")
        # This fails if the script has left files behind.
        temporary.rmdir()
        return dict(line.partition(" ")[::2] for line in outcome.stdout.splitlines())

    def count(self, position, skip="0", shell="sh"):
        """The number of commits from a position, and whether that number is complete."""
        facts = self.read(position, skip, shell=shell)
        return int(facts["commits"]), "unread" not in facts

    def damage(self, name):
        with open(self.wal / name, "r+b") as file:
            file.seek(SEGMENT // 2 + 1000)
            file.write(b"damaged!" * 8)

    def test_commits_are_counted_across_promotions(self):
        self.assertEqual(len(list(self.wal.glob("*.partial"))), 2)
        for shell in ("sh", "bash"):
            self.assertEqual(self.count(self.first, shell=shell), (4, True))

    def test_a_promotion_without_commits_is_not_reported_as_unread(self):
        self.assertEqual(self.count(self.quiet), (0, True))

    def test_the_old_timelines_last_file_is_not_needed(self):
        for file in self.wal.glob("*.partial"):
            file.with_suffix("").write_bytes(b"not replayed")
            file.unlink()
        self.assertEqual(self.count(self.first), (4, True))

    def test_a_record_that_the_other_member_has_is_left_out(self):
        files = sorted(file.name for file in self.wal.glob("00000001" + "?" * 16))
        records = self.member.run("pg_waldump", "-p", self.member.data / "pg_wal", "-r", "Transaction", "-n", "3",
                                  "-s", self.first, segment(1, self.first), files[-1])
        (commit,) = re.findall(r"lsn: ([^,]+),.*desc: COMMIT", records)
        self.assertEqual(self.count(commit), (4, True))
        self.assertEqual(self.count(commit, skip="1"), (3, True))

    def test_a_missing_file_is_reported(self):
        (self.wal / segment(1, self.first)).unlink()
        self.assertEqual(self.count(self.first), (0, False))

    def test_a_gap_is_reported(self):
        (self.wal / self.old_file).unlink()
        self.assertEqual(self.count(self.first), (0, False))

    def test_a_damaged_record_on_an_earlier_timeline_is_reported(self):
        self.damage(self.old_file)
        self.assertEqual(self.count(self.first), (0, False))

    def test_a_damaged_record_on_the_current_timeline_is_reported(self):
        self.assertEqual(self.count(self.third), (0, True))
        self.damage(self.new_file)
        self.assertEqual(self.count(self.third), (0, False))

    def test_a_truncated_file_is_reported(self):
        os.truncate(self.wal / self.old_file, SEGMENT // 2)
        self.assertEqual(self.count(self.first), (0, False))

    def test_the_end_is_unknown_if_the_last_checkpoint_cannot_be_read(self):
        (self.wal / segment(3, self.read()["end"])).write_bytes(bytes(SEGMENT))
        facts = self.read()
        self.assertNotIn("end", facts)
        self.assertIn("unread", facts)

    def test_a_damaged_file_is_not_mistaken_for_the_end_after_a_crash(self):
        self.data, self.wal = self.crashed, self.crashed / "pg_wal"
        intact = self.read()
        self.assertNotIn("unread", intact)
        # The last FILLER may not have been flushed.
        for name in self.since_checkpoint[:3]:
            content = (self.wal / name).read_bytes()
            (self.wal / name).write_bytes(bytes(SEGMENT))
            facts = self.read()
            (self.wal / name).write_bytes(content)
            self.assertIn("unread", facts, name)
            self.assertIn(facts.get("end"), (None, intact["end"]), name)

    def test_the_history_may_go_back_after_a_point_in_time_recovery(self):
        first, second = re.findall(r"0/\w+", (self.wal / "00000003.history").read_text())
        (self.wal / "00000004.history").write_text(f"1\t{first}\n2\t0/FF00000\n3\t{second}\n")
        for file in list(self.wal.glob("00000003" + "?" * 16)):
            file.rename(self.wal / f"00000004{file.name[8:]}")
        self.assertEqual(self.count(self.first), (4, True))

    def test_timelines_that_a_point_in_time_recovery_has_undone_are_left_out(self):
        restored = Member(self.folder, "restored", port=0)
        subprocess.run(["cp", "-a", self.base, restored.data], check=True)
        with open(restored.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write(f"restore_command = 'cp {self.wal}/%f %p'\nrecovery_target_lsn = '{self.first}'\n"
                       "recovery_target_action = promote\n")
        subprocess.run(["touch", restored.data / "recovery.signal"], **OWNER, check=True)
        restored.run_server()
        try:
            wait_for("the recovery has ended", lambda: restored.sql("select pg_is_in_recovery()") == "f")
            restored.sql(COMMIT)
        finally:
            restored.stop_server("fast")
        self.data = restored.data
        history = re.findall(r"^(\d)\t(\S+)", (self.data / "pg_wal/00000004.history").read_text(), re.MULTILINE)
        self.assertEqual([timeline for timeline, _ in history], ["1", "2", "3"])
        facts = self.read(self.first, "0")
        self.assertEqual(facts["branch"], f"1 {history[-1][1]}")
        self.assertEqual((facts["commits"], "unread" in facts), ("1", False))

    def test_preallocated_files_change_nothing(self):
        """Without a file name, pg_waldump takes the segment size from the file that is listed first."""
        before = self.read()
        self.assertNotIn("unread", before)
        # Some file systems list files in the order of creation, others in reverse, so the real ones go between.
        moved = self.wal.rename(self.data / "moved")
        self.wal.mkdir()
        for number in range(0x100, 0x164):
            (self.wal / f"0000000300000000{number:08X}").write_bytes(bytes(SEGMENT))
        for file in moved.iterdir():
            file.rename(self.wal / file.name)
        for number in range(0x164, 0x168):
            (self.wal / f"0000000300000000{number:08X}").write_bytes(bytes(SEGMENT))
        after = self.read()
        self.assertEqual((after["end"], "unread" in after), (before["end"], False))


if __name__ == "__main__":
    unittest.main()
