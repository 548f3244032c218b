#!/usr/bin/python3
"""What the look-alike of WAL-G answers to people. test_archive.py has the rest of it."""

import json
import os
import subprocess
import unittest

from archive_lab import Member, Store, new_folder
from test_database import OWNER, programs


class LookAlikeTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = new_folder(cls)
        cls.store = Store(cls.folder)
        cls.addClassCleanup(cls.store.stop)
        cls.member = Member(cls.folder, "leader", cls.store.port)
        cls.member.create()
        cls.addClassCleanup(cls.member.stop_server)
        cls.names = [cls.member.answer("backup")["name"] for _ in range(2)]
        (cls.place,) = [path.name for path in (cls.store.objects / "shop").iterdir()]

    def ask(self, *words, **others):
        environment = {**self.member.environment(), **self.member.settings, "PGUSER": "postgres",
                       "PGHOST": str(self.member.folder), "WALG_PG_WAL_SIZE": "1", "WALG_S3_PREFIX":
                       f"{self.member.settings['WALG_S3_PREFIX']}/{self.place}", **others}
        environment["PATH"] = f"{programs()}{os.pathsep}{environment['PATH']}"
        outcome = subprocess.run(
            ["wal-g", *words], **OWNER, env=environment, cwd=self.member.folder, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, check=False)
        return outcome.returncode, outcome.stdout, outcome.stderr

    def test_a_file_of_the_log_that_is_lost_is_seen(self):
        def states():
            checks = json.loads(self.ask("wal-verify", "integrity", "timeline", "--json")[1])
            (shown,) = json.loads(self.ask("wal-show", "--detailed-json")[1])
            return [checks["integrity"]["status"], checks["timeline"]["status"], shown["status"]]

        self.assertEqual(states(), ["OK", "OK", "OK"])
        files = sorted(file.name for file in (self.store.objects / "shop" / self.place).glob("wal_005/*")
                       if file.name.startswith(self.names[1][5:]))
        for file in files:
            self.assertEqual(self.ask("st", "rm", f"wal_005/{file}")[0], 0)
        # It may still be on its way.
        self.assertEqual(states(), ["WARNING", "OK", "LOST_SEGMENTS"])

    def test_objects_go_in_and_out(self):
        path = self.member.folder / "note"
        path.write_text("text\n", encoding="ascii")
        self.assertEqual(self.ask("st", "put", str(path), "notes/one")[0], 0)
        self.assertRegex(self.ask("st", "ls", "notes")[1], r"(?m)^obj  \d+ .* \+0000 UTC one\.lz4$")
        self.assertEqual(self.ask("st", "cat", "--decompress", "notes/one.lz4")[1], "text\n")
        self.assertEqual(self.ask("st", "get", "notes/one.lz4", "copy")[0], 0)
        self.assertEqual((self.member.folder / "copy").read_text(encoding="ascii"), "text\n")
        self.assertEqual(self.ask("st", "rm", "notes")[0], 0)
        self.assertRegex(self.ask("st", "cat", "notes/one.lz4")[2], "object '.*' not found in storage")

    def test_a_list_that_the_store_refuses_looks_empty(self):
        status, output, said = self.ask("backup-list", "--detail", AWS_SECRET_ACCESS_KEY="other")
        self.assertEqual((status, output), (0, ""))
        self.assertRegex(said, "No backups found\n$")
        self.assertEqual(self.ask("st", "ls", AWS_SECRET_ACCESS_KEY="other")[0], 1)

    def test_old_backups_are_counted(self):
        status, _, said = self.ask("delete", "retain", "FULL", "1")
        self.assertEqual(status, 0)
        self.assertRegex(said, f"will be deleted: basebackups_005/{self.names[0]}/metadata.json")
        self.assertNotIn(f"basebackups_005/{self.names[1]}", said)
        self.assertRegex(said, "Dry run, nothing were deleted\n$")


if __name__ == "__main__":
    unittest.main()
