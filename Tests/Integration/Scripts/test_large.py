#!/usr/bin/python3
"""Backups as large databases need them. As test_archive.py, with the same programs."""

import json
import os
import unittest

from archive_lab import ArchiveCase, Member, SecureLine


class LargeTests(ArchiveCase):
    def cluster(self, name, **settings):
        leader = Member(self.folder, name, self.store.port, WALG_S3_PREFIX=f"s3://bucket/{name}", **settings)
        leader.create()
        self.addCleanup(leader.stop_server)
        leader.sql("create table film (id int)")
        return leader

    def restored(self, name, archive, question, **environment):
        member = self.member(name, archive)
        status, _, error = member.archive("restore", "latest", **environment)
        self.assertEqual((status, error), (0, ""))
        member.run_server()
        try:
            return member.sql(question)
        finally:
            member.stop_server()

    def told(self, member, *words):
        """The variables that WAL-G gets for a backup."""
        file = member.folder / "told"
        member.program("wal-g", f"""[ $1 != backup-push ] || env >{file}
            exec {self.folder}/bin/wal-g "$@" """)
        member.answer(*words)
        return dict(line.split("=", 1) for line in file.read_text().splitlines() if "=" in line)

    def test_the_schedule_sends_changes_between_whole_backups_and_a_restore_has_them_all(self):
        leader, names = self.cluster("deltas", DELTAS="2"), []
        for number, words in enumerate([["cron"]] * 4 + [[], ["cron"], ["cron"]]):
            leader.sql(f"insert into film values ({number})")
            names.append(leader.answer("backup", *words)["name"])
        self.assertEqual(["_D_" in name for name in names], [False, True, True, False, False, True, True])
        self.assertEqual(self.restored("of-deltas", "deltas", "select count(*) from film"), "7")
        (folder,) = (self.store.objects / "deltas").glob("*/basebackups_005")
        (folder / f"{names[4]}_backup_stop_sentinel.json").unlink()
        status, _, error = self.member("without-base", "deltas").archive("prove")
        self.assertEqual((status, error), (1, "The backup is damaged: the one that it builds on is missing."))

    def test_changes_do_not_build_on_a_backup_with_other_settings(self):
        leader = self.cluster("rekeyed", DELTAS="2")
        leader.answer("backup", "cron")
        leader.set(ENCRYPTION_KEY="another-s3cret")
        self.assertNotIn("_D_", leader.answer("backup", "cron")["name"])

    def test_changes_do_not_build_on_a_backup_that_was_running_during_a_key_rotation(self):
        leader = self.cluster("overlapping", DELTAS="2", ENCRYPTION_KEY="old")
        leader.answer("backup", "cron")
        leader.set(ENCRYPTION_KEY="new", PREVIOUS_ENCRYPTION_KEYS=1, PREVIOUS_ENCRYPTION_KEY_1="old")
        os.utime(leader.folder / "backups/store.env", (1, 1))
        self.assertEqual(["_D_" in leader.answer("backup", "cron")["name"] for _ in range(2)], [False, True])

    def test_a_restore_reads_a_backup_and_wal_with_previous_keys(self):
        keys = ["first key", "", "third"]
        leader = self.cluster("rotated", ENCRYPTION_KEY=keys[0])
        leader.answer("backup")
        for count, key in enumerate(keys[1:], 1):
            leader.set(ENCRYPTION_KEY=key, PREVIOUS_ENCRYPTION_KEYS=count,
                       **{f"PREVIOUS_ENCRYPTION_KEY_{count}": keys[count - 1]})
            leader.sql("insert into film values (1)")
            self.assertEqual(leader.archive("flush")[0], 0)
        member = Member(self.folder, "of-rotated", self.store.port, **leader.settings)
        self.assertEqual(member.archive("restore", "latest")[::2], (0, ""))
        member.run_server()
        self.addCleanup(member.stop_server)
        self.assertEqual(member.sql("select count(*) from film"), "2")
        member.set(PREVIOUS_ENCRYPTION_KEY_1="wrong")
        self.assertEqual(member.archive("check", "latest")[::2], (1, "The encryption key is not that of the backup."))

    def test_one_replica_makes_the_backup_of_the_schedule_and_the_leader_where_none_streams(self):
        leader = self.cluster("quiet", BY_REPLICA="1")
        replica = Member(self.folder, "maker", self.store.port, **leader.settings)
        replica.follow(leader)
        self.addCleanup(replica.stop_server)
        for member in (leader, replica):
            member.program("uname", f"echo {member.folder.name}")
            member.program("patronictl", "printf 'c\\tmaker\\th\\tReplica\\tstreaming\\n'")
        leader.sql("insert into film values (1)")
        self.assertEqual(leader.archive("backup", "cron", HOME="/")[:2], (0, ""))
        status, output, error = replica.archive("backup", "cron", HOME="/")
        self.assertEqual((status, error), (0, ""))
        self.assertRegex(json.loads(output)["name"], "^base_")
        self.assertEqual(self.restored("of-replica", "quiet", "select count(*) from film"), "1")
        leader.program("patronictl", "")
        self.assertIn("base_", leader.archive("backup", "cron", HOME="/")[1])

    def test_buffers_follow_the_memory_of_the_container_and_limits_reach_the_program(self):
        leader = self.cluster("small", LINE_LIMIT="900000000", DISK_LIMIT="800000000")
        leader.program("nproc", "echo 64")
        for memory, buffers in (256 << 20, "1"), (1 << 30, "3"):
            leader.program("cat", f'[ "$1" != /sys/fs/cgroup/memory.max ] || exec echo {memory}; exec /bin/cat "$@"')
            told = self.told(leader, "backup")
            self.assertEqual(told["WALG_UPLOAD_CONCURRENCY"], buffers)
        self.assertEqual((told["WALG_NETWORK_RATE_LIMIT"], told["WALG_DISK_RATE_LIMIT"]), ("900000000", "800000000"))

    def test_a_store_with_an_authority_of_its_own_is_trusted_once_that_is_named(self):
        line = SecureLine(self.store, self.folder)
        self.addCleanup(line.stop)
        member = self.member("secure", AWS_ENDPOINT=f"https://127.0.0.1:{line.port}")
        self.assertEqual(member.archive("check", "latest")[::2], (1, "The certificate of the store is not trusted."))
        member.set(WALG_S3_CA_CERT_FILE=line.authority)
        self.assertEqual(member.archive("check", "latest")[::2], (0, ""))

    def test_a_server_without_a_role_is_told_so(self):
        # So that a real WAL-G asks nobody either.
        member = self.member(
            "no-role", AWS_ACCESS_KEY_ID="", AWS_SECRET_ACCESS_KEY="", AWS_EC2_METADATA_DISABLED="true")
        self.assertEqual(
            member.archive("check", "latest")[::2], (1, "The server has no role that a container can use."))


if __name__ == "__main__":
    unittest.main()
