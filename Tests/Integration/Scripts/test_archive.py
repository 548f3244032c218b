#!/usr/bin/python3
"""The program that archives and restores, on a real PostgreSQL and a real S3 store.

`make test-deps` installs both. WAL-G is a look-alike, images/spilo/wal-g, or what MATRIARCH_WALG names.
"""

import datetime
import hashlib
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import time
import unittest

from archive_lab import SECRETS, ArchiveCase, Member, SlowLine, finished, free_port, now
from test_database import OWNER
from timeouts import FACTOR


class ArchiveTests(ArchiveCase):
    def films(self, member):
        member.run_server()
        try:
            return member.sql("select count(*) from film")
        finally:
            member.stop_server()

    # Restoring

    def test_a_restore_has_each_commit_from_before_its_target_and_none_from_after(self):
        targets = {self.between[0]: "1", self.between[1]: "2", self.between[2]: "3"}
        members = [self.member(f"at-{number}") for number in range(len(targets))]
        running = [member.start("restore", target) for member, target in zip(members, targets)]
        for process, member, (target, films) in zip(running, members, targets.items()):
            status, output, error = finished(process)
            self.assertEqual((status, error), (0, ""), target)
            report = json.loads(output)
            self.assertEqual((report["backup"], report["system"], report["timeline"]),
                             (self.name, self.place, 2))
            self.assertLess(report["lastCommit"], target)
            self.assertEqual(self.films(member), films, target)

    def test_a_restore_follows_a_failover(self):
        member = self.member("successor", "failover")
        self.leader.run("pg_basebackup", "-h", self.leader.folder, "-U", "postgres", "-R", "-c",
                        "fast", "-D", member.data)
        self.leader.sql("select pg_switch_wal()")
        self.leader.wait_until_archived()
        shutil.copytree(self.store.objects / "shop", self.store.objects / "failover")
        member.archive_by_itself()
        member.run_server()
        self.addCleanup(member.stop_server)
        member.sql("select pg_promote()", "insert into film values (100)")
        self.assertEqual(member.archive("flush"), (0, "", ""))
        copy = self.member("after-failover", "failover")
        self.assertEqual(copy.answer("restore", "latest")["timeline"], 3)
        self.assertEqual(self.films(copy), "4")

    def test_what_a_dead_leader_did_not_send_is_sent_by_the_next_one_or_missed(self):
        old, new = (Member(self.folder, name, self.store.port, WALG_S3_PREFIX="s3://bucket/died")
                    for name in ("dies", "follows"))
        old.create()
        old.sql("alter system set wal_keep_size = '128MB'")  # Patroni's default.
        old.run("pg_basebackup", "-h", old.folder, "-U", "postgres", "-R", "-c", "fast", "-D",
                new.data)
        new.archive_by_itself()
        new.run_server()
        self.addCleanup(new.stop_server)
        old.sql("create table film (id int primary key)")
        old.answer("backup")
        old.set(AWS_ENDPOINT=f"http://127.0.0.1:{free_port()}")
        for number in range(3):
            old.sql(f"insert into film values ({number})", "select pg_switch_wal()")
        behind = "select count(*) from pg_stat_replication where replay_lsn = pg_current_wal_lsn()"
        while old.sql(behind) == "0":
            time.sleep(0.1)
        old.stop_server()
        # The first checkpoint would recycle the unsent segments, if it were not for wal_keep_size.
        new.sql("select pg_promote()", "checkpoint", "insert into film values (3)")
        self.assertEqual(new.archive("flush"), (0, "", ""))
        self.assertIsNone(new.look_with_store()["gap"])
        # The log has thousands of files, which are not listed each time.
        asked = new.folder / "asked"
        program = new.program("wal-g", f'echo "$*" >>{asked}; exec {self.folder}/bin/wal-g "$@"')
        (new.folder / "backup-store").unlink()
        self.assertIsNone(new.look_with_store()["gap"])
        self.assertNotIn("wal_005", asked.read_text(encoding="utf-8"))
        program.unlink()
        self.assertEqual(new.answer("check", "latest")["place"], self.place)

        # As if the next one had not had it any more.
        folder = self.store.objects / "died" / self.place / "wal_005"
        lost = sorted(folder.glob("00000001" + "?" * 16 + ".json"))[-1]
        shutil.copytree(folder.parents[1], self.store.objects / "whole")
        for file in (lost, lost.with_suffix(".lz4")):
            file.unlink()
        self.store.set_age(folder, 600)
        new.archive("forget")
        self.assertRegex(new.look_with_store()["gap"], "^20.*Z$")
        status, _, error = self.member("too-short", "died").archive("restore", "latest")
        self.assertEqual((status, error.partition(" These times")[0]), (1, f"The WAL archive lacks the segment {lost.stem}."))
        # The image that restores may lack a library.
        with open(new.data / "postgresql.conf", "a", encoding="utf-8") as file:
            file.write("shared_preload_libraries = gone\n")
        new.answer("backup")
        self.assertIsNone(new.look_with_store()["gap"])
        for archive in ("whole", "died"):
            copy = self.member(f"from-{archive}", archive)
            copy.answer("restore", "latest")
            with open(copy.data / "postgresql.conf", "a", encoding="utf-8") as file:
                file.write("shared_preload_libraries = ''\n")
            self.assertEqual(self.films(copy), "4")

    def test_a_site_that_was_superseded_writes_nothing(self):
        old = Member(self.folder, "old-site", self.store.port, WALG_S3_PREFIX="s3://bucket/sites", SITES="1")
        old.create()
        self.addCleanup(old.stop_server)
        settings = old.data / "patroni.dynamic.json"
        settings.write_text('{"matriarch_site": {"promoted_at": 200}}')
        self.assertEqual(old.archive("flush"), (0, "", ""))
        settings.write_text('{"matriarch_site": {"promoted_at": 100}}')
        objects = set((self.store.objects / "sites").rglob("*"))
        segment = min(path for path in (old.data / "pg_wal").iterdir() if len(path.name) == 24)
        for command in (["push", segment], ["backup"]):
            self.assertEqual(old.archive(*command), (1, "", "The other site was promoted after this one."))
        self.assertEqual(set((self.store.objects / "sites").rglob("*")), objects)

    def test_a_leader_that_sent_nothing_is_no_hole_in_the_log(self):
        first, second, third = (
            Member(self.folder, name, self.store.port, WALG_S3_PREFIX="s3://bucket/twice")
            for name in ("first", "second", "third"))

        first.create()
        first.sql("create table film (id int primary key)", "insert into film values (0)")
        first.answer("backup")
        second.set(AWS_ENDPOINT=f"http://127.0.0.1:{free_port()}")
        for member in (second, third):
            first.run("pg_basebackup", "-h", first.folder, "-U", "postgres", "-R", "-c", "fast",
                      "-D", member.data)
            member.archive_by_itself()
            member.run_server()
            self.addCleanup(member.stop_server)
        first.stop_server()
        second.sql("select pg_promote()", "insert into film values (1)")
        third.sql(f"alter system set primary_conninfo = 'host={second.folder} user=postgres'",
                  "select pg_reload_conf()")
        while third.sql("select count(*) from film") == "1":
            time.sleep(0.1)
        third.sql("select pg_promote()", "insert into film values (2)")
        self.assertEqual(third.archive("flush"), (0, "", ""))
        copy = self.member("after-both", "twice")
        self.assertEqual(copy.answer("restore", "latest")["timeline"], 4)
        self.assertEqual(self.films(copy), "3")

    def test_a_target_that_the_store_does_not_reach_is_refused(self):
        (window,) = self.member("refused").answer("list")["places"][0]["windows"]
        advice = f"These times can be restored: {window['from']} to {window['to']}."
        for target, reason in {
                "2001-01-01T00:00:00Z": f"The target is before the end of the oldest backup. {advice}",
                "2901-01-01T00:00:00+02:00": f"The WAL archive does not cover the target. {advice}",
                "2026-01-01T00:00:00":
                    "2026-01-01T00:00:00 is not a time with its zone, such as 2030-12-31T23:59:59Z.",
        }.items():
            self.assertEqual(self.member(f"to-{target[:4]}").archive("restore", target),
                             (1, "", reason))

    def test_data_that_is_there_is_never_touched(self):
        member = self.member("full")
        member.data.mkdir()
        (member.data / "precious").touch()
        self.assertEqual(member.archive("restore", "latest"),
                         (1, "", "The data directory is not empty."))

    def test_a_copy_archives_to_a_place_of_its_own(self):
        member = self.member("kept", "kept")
        shutil.copytree(self.store.objects / "frozen", self.store.objects / "kept")
        before = sorted((self.store.objects / "kept" / self.place).rglob("*"))
        member.answer("restore", "latest", self.place)
        # By these Matriarch knows a restore that ended while nobody was connected (RestoreData).
        files = [member.folder / "backup-begun", member.folder / "backup-restored.json"]
        self.assertEqual(files[0].read_text().split()[0], str(member.data.stat().st_ino))
        self.assertLess(files[0].stat().st_mtime_ns, files[1].stat().st_mtime_ns)
        self.assertRegex(files[1].read_text(),
                         f'"place" : "{self.place}", .*"system" : "{self.place}"')
        self.assertIn("recovery_target_action", (member.data / "postmaster.opts").read_text())
        request = f"latest {self.place}"
        self.assertEqual((member.data / "backup_request").read_text(), f"{request}\n")
        member.archive_by_itself()
        member.run_server()
        self.addCleanup(member.stop_server)
        self.assertNotIn("recovery_target_action", (member.data / "postmaster.opts").read_text())
        self.assertEqual(member.sql("select count(*) from film"), "3")
        self.assertRegex(member.answer("backup")["name"], "^base_00000002")
        new, old = member.answer("list")["places"]
        self.assertEqual((old["place"], new["system"]), (self.place, self.place))
        # The leader says so by itself, also where the store is silent.
        state = member.answer("look")
        self.assertEqual((state["place"], state["request"]), (new["place"], request))
        self.assertRegex(new["place"], rf"^{self.place}-\d{{8}}T\d{{6}}Z$")
        self.assertEqual((old["isCurrent"], new["isCurrent"]), (False, True))
        # What was asked for tells a restore that was cut off from a new wish.
        self.assertEqual((old["request"], new["request"]), (None, request))
        for data, place in ((self.place, new), (f"={self.place}", old)):
            self.assertEqual(member.answer("check", "latest", data)["place"], place["place"])
        self.assertEqual(sorted((self.store.objects / "kept" / self.place).rglob("*")), before)

    def test_a_copy_can_be_served(self):
        member, port = self.member("served"), free_port()
        process = member.start("serve", self.between[1], PGPORT=str(port))
        try:
            # Another server recovers before this one serves.
            self.assertIn('"place"', process.stdout.readline())
            psql = ["psql", "-XAt", "-h", f"{member.folder}/backup-socket", "-p", str(port), "-U", "postgres"]
            for _ in range(300):
                outcome = subprocess.run(
                    [*psql, "-c", "select count(*) from film", "-c", "show archive_mode", "-c",
                     "show shared_preload_libraries", "-c",
                     "select count(*) from pg_stat_activity where backend_type ~ 'logical'", "-c",
                     "select every(error is null and address is distinct from 'all')"
                     " from pg_hba_file_rules"],
                    capture_output=True, text=True, check=False)
                if outcome.returncode == 0 or process.poll() is not None:
                    break
                time.sleep(0.1)
            # What starts subscriptions is not there, and without TLS not everybody is let in.
            self.assertEqual(outcome.stdout, "2\noff\npg_stat_statements\n0\nt\n", outcome.stderr)
        finally:
            if (member.data / "postmaster.pid").exists():
                member.stop_server()
            process.communicate(timeout=60 * FACTOR)

    # Proofs

    def test_a_proof_says_what_is_wrong(self):
        damaged = self.copy("damaged")
        part = damaged / f"basebackups_005/{self.name}/tar_partitions/part_001.tar.lz4"
        content = bytearray(part.read_bytes())
        content[len(content) // 2] ^= 1
        part.write_bytes(content)
        (self.copy("incomplete") / part.relative_to(damaged)).unlink()
        files = sorted((self.copy("gap") / "wal_005").glob("*[0-9A-F].lz4"))
        files[-3].unlink()
        self.store.set_age(files[-3].parent, 600)
        label = part.relative_to(damaged).with_name("backup_label.tar.lz4")
        (self.copy("no-label") / label).unlink()
        logs = sorted((self.copy("no-log") / "wal_005").glob("*[0-9A-F].lz4"))
        shutil.copy(logs[-4], logs[-3])
        self.rot(self.copy("rotten") / part.relative_to(damaged))
        other = self.copy("other")
        other.rename(other.with_name("7000000000000000001"))
        full = self.member("full-disk")
        full.program("df", "echo disk 1000 990 10 99% /")
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        expected = {
            self.member("p1", "damaged"): (
                "damaged", "The backup is damaged: a part of it cannot be read."),
            self.member("p2", "incomplete"): (
                "damaged", "The backup is damaged: a part of it is missing."),
            self.member("p3", "gap"): (
                "missing", f"The WAL archive lacks the segment {files[-3].stem}.( These times can be restored: .*)?"),
            self.member("no-label", "no-label"): (
                "damaged", "The backup is damaged: a part of it is missing."),
            self.member("no-log", "no-log"): (
                "damaged", "The log in the store cannot be read beyond [0-9A-F]+/[0-9A-F]+, and goes"
                f" on to {logs[-1].stem}."),
            self.member("p4", "other"): (
                "system", f"The backup is of another system, {self.place}."),
            self.member("p5", ENCRYPTION_KEY="s3cret-but-another"): (
                "key", "The encryption key is not that of the backup."),
            self.member("p6", AWS_SECRET_ACCESS_KEY="s3cret-but-another"): (
                "denied", "The store refuses the key."),
            self.member("p7", port=free_port()): ("down", "The store cannot be reached."),
            self.member("p8", port=silent.getsockname()[1]): (
                "slow", "The store does not answer in time."),
            self.member("p9", "rotten"): (
                "damaged", "The restored data has errors in .*(template1.pg_catalog.pg_proc|base/1/1255).*"),
            full: ("room", "There is no room for the backup of [0-9]+ bytes.")}
        running = {member.start("prove"): outcome for member, outcome in expected.items()}
        for process, (problem, sentence) in running.items():
            status, output, error = finished(process)
            with self.subTest(problem):
                proof = json.loads(output)
                self.assertEqual((status, proof["problem"]), (1, problem), error)
                self.assertRegex(error, f"^{sentence}$")
                self.assertEqual(proof["error"], error)
        self.assertEqual(self.member("checks", "incomplete").archive("check", "latest"),
                         (1, "", "The backup is damaged: a part of it is missing."))
        # WAL-G 3.0.5 takes a list that the store refuses for an empty one. Newer versions say why.
        member = self.member("lists")
        member.refuse("backup-list")
        self.assertRegex(member.archive("check", "latest")[2],
                         "^The store (does not list its backups|refuses the key).$")
        # Whoever looks into the store hears of it.
        self.assertEqual(self.member("p10", "gap").answer("list")["places"][0]["proofs"][0]["problem"],
                         "missing")

    def test_the_backup_before_a_damaged_one_leads_as_far(self):
        folder = self.copy("two-backups")
        log = sorted((folder / "wal_005").glob("*[0-9A-F].json"))[-1].stem
        made, newer = folder / "basebackups_005" / self.name, f"base_{log}"
        shutil.copytree(made, made.with_name(newer))
        shutil.copy(f"{made}_backup_stop_sentinel.json",
                    made.with_name(f"{newer}_backup_stop_sentinel.json"))
        about = made.with_name(newer) / "metadata.json"
        end = now()
        about.write_text(re.sub('(?<="finish_time":")[^"]*', end[:26] + "Z", about.read_text()))
        part = about.with_name("tar_partitions") / "part_001.tar.lz4"
        content = bytearray(part.read_bytes())
        content[len(content) // 2] ^= 1
        part.write_bytes(content)
        member = self.member("falls-back", "two-backups")
        # What cannot be read shows only once it is fetched.
        self.assertEqual(member.answer("check", "latest")["backup"], newer)
        self.assertEqual(member.answer("restore", "latest")["backup"], self.name)
        self.assertEqual(self.films(member), "3")
        part.unlink()
        member = self.member("falls-back-at-once", "two-backups")
        answer = member.answer("check", "latest")
        self.assertEqual((answer["backup"], answer["damaged"]), (self.name, end[:19] + "Z"))
        self.assertGreater(answer["size"], 1_000_000)
        self.assertEqual(member.answer("restore", "latest")["backup"], self.name)
        self.assertEqual(self.films(member), "3")
        self.assertEqual(self.member("named", "two-backups").archive("check", "latest", "", newer)[::2],
                         (1, "The backup is damaged: a part of it is missing."))
        proof = self.member("proves-the-newest", "two-backups").archive("prove")
        self.assertEqual((proof[0], proof[2]), (1, "The backup is damaged: a part of it is missing."))

    def test_a_log_that_lacks_its_first_file_is_refused_in_time(self):
        first = self.name.removeprefix("base_")
        folder = self.copy("headless") / "wal_005"
        (folder / f"{first}.json").unlink()
        self.store.set_age(folder, 600)
        self.assertEqual(
            self.member("headless", "headless").archive("check", "latest"),
            (1, "", f"The WAL archive lacks the segment {first}."))

    def test_a_copy_leaves_room_for_others(self):
        member = self.member("crowded")
        # The backup fits, and then the log fills the disk.
        member.program("df", f"""
            [ -e {member.data}/postmaster.pid ] && free=1000000 || free=99999999
            echo "disk 1 1 $free 99% /" """)
        self.assertEqual(
            member.archive("serve", "latest"),
            (1, "", "There is less than 1 GiB left on the disk, so the restore was given up."))
        self.assertFalse((member.data / "postmaster.pid").exists())

    def test_what_the_real_walg_says_is_understood(self):
        member, said = self.member("told"), self.folder / "said"
        member.program("wal-g", f"cat {said} >&2; exit 1")
        listing = "list folder: failed to list s3 folder: 'shop/': "
        for words, reason in {
                "Extraction error in part_001.tar.lz4: extractOne: Interpret failed: copy failed: write"
                " /data/base/4/1255: no space left on device": "There is no room left on the disk.",
                listing + 'RequestError: send request failed\ncaused by: Get "https://store:9000/shop":'
                " tls: failed to verify certificate: x509: certificate signed by unknown authority":
                    "The certificate of the store is not trusted.",
                "check file for existence in \"default\": failed to check s3 object 'shop/1.lz4'"
                " existence: Forbidden: Forbidden\n\tstatus code: 403, request id: , host id: ":
                    "The store refuses the key.",
                listing + "AuthorizationHeaderMalformed: The region is wrong\n\tstatus code: 400,"
                " request id: , host id: ": "The bucket is in another region.",
                "upload: could not Upload '/data/pg_wal/1'\n: failed to upload 'shop/1.lz4' to bucket"
                " 'shop': QuotaExceeded: The bucket is full\n\tstatus code: 403, request id: , host id: ":
                    "The store says: QuotaExceeded: The bucket is full",
        }.items():
            said.write_text(f"ERROR: 2030/01/01 00:00:00.000000 {words}\n", encoding="ascii")
            self.assertEqual(member.archive("check", "latest"), (1, "", reason))

    def test_newer_versions_of_walg_are_understood(self):
        member, other = self.member("newer"), self.member("newer-key", ENCRYPTION_KEY="another")
        member.use_newer()
        other.use_newer()
        usual = self.member("size").answer("check", "latest")
        self.assertEqual(member.answer("check", self.between[1]),
                         {**usual, "place": self.place, "backup": self.name, "damaged": None, "abandoned": None})
        self.assertEqual(other.archive("check", "latest"),
                         (1, "", "The encryption key is not that of the backup."))
        self.assertEqual(member.archive("restore", self.between[1])[::2], (0, ""))
        self.assertEqual(self.films(member), "2")
        files = sorted((self.copy("newer-gap") / "wal_005").glob("*[0-9A-F].*"))
        for file in files[-4:-2]:
            file.unlink()
        self.store.set_age(files[0].parent, 600)
        member = self.member("newer-gap", "newer-gap")
        member.use_newer()
        self.assertRegex(member.archive("check", "latest")[2], "^The WAL archive lacks the segment ")

    def test_a_good_proof_is_kept_in_the_store(self):
        self.copy("good")
        member = self.member("proof", "good")
        member.program("ln", f"echo $* >{member.folder}/links")
        status, output, error = finished(member.start("prove", USE_OLD_LOCALES="true"))
        self.assertEqual((status, error), (0, ""))
        proof = json.loads(output)
        self.assertEqual((member.folder / "links").read_text(),
                         "-snf /usr/lib/locale/locale-archive.18 /run/locale-archive\n")
        self.assertEqual((proof["problem"], proof["error"]), (None, None))
        self.assertEqual(proof["checks"], {"tables": "passed", "pages": "passed"})
        self.assertEqual(proof["restored"]["backup"], self.name)
        self.assertGreater(proof["loss"], 0)
        (place,) = member.answer("list")["places"]
        self.assertEqual((place["proofs"], place["isCurrent"]), ([proof], False))

    # On the leader, and on a replica

    def test_what_is_too_old_goes_but_one_can_go_back_all_days(self):
        member = Member(self.folder, "old", self.store.port, WALG_S3_PREFIX="s3://bucket/old",
                        ENCRYPTION_KEY="")
        member.create()
        self.addCleanup(member.stop_server)
        names = [member.answer("backup")["name"]]
        for age in (20, 16):
            # As if it had been made so many days ago.
            (about,) = (self.store.objects / "old").glob(f"*/*/{names[-1]}/metadata.json")
            then = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(days=age)
            about.write_text(re.sub('(?<="finish_time":")[^"]*',
                                    then.strftime("%Y-%m-%dT%H:%M:%S.%fZ"), about.read_text()))
            if age == 16:
                # What cannot be deleted does not make the new one a failure.
                program = member.refuse("delete")
                names.append(member.answer("backup")["name"])
                self.assertEqual(member.answer("look")["lastRun"]["warning"],
                                 "Old backups cannot be deleted: The store refuses the key.")
                self.assertEqual(len(member.answer("list")["places"][0]["backups"]), 3)
                # Nor does a store that says it did.
                member.program("wal-g", f'[ $1 = delete ] || exec {self.folder}/bin/wal-g "$@"')
                names.append(member.answer("backup")["name"])
                self.assertEqual(member.answer("look")["lastRun"]["warning"],
                                 "Old backups cannot be deleted: The store keeps what is to be deleted.")
                member.use_newer()
            names.append(member.answer("backup")["name"])
        (place,) = member.answer("list")["places"]
        self.assertEqual([backup["name"] for backup in place["backups"]], names[1:])

    def test_a_failing_archive_is_told(self):
        member = Member(self.folder, "failing", free_port(), WALG_S3_PREFIX="s3://bucket/failing")
        member.create()
        self.addCleanup(member.stop_server)
        member.sql("create table film ()", "select pg_switch_wal()")
        state = member.look_until("archiving has failed, and the store was asked",
                                  lambda state: state["archiver"]["failedCount"] and state["store"])
        self.assertEqual(state["archiver"]["lastError"], "The store cannot be reached.")
        self.assertGreaterEqual(state["archiver"]["waiting"], 1)
        self.assertEqual((state["leads"], state["archives"], state["store"], state["backups"]),
                         (True, True, "The store cannot be reached.", []))
        self.assertIsNone(json.loads(finished(member.start("look", PGUSER="nobody"))[1])["leads"])
        # The error is also reported during the next attempt, which lasts until the program is removed.
        program = member.program("wal-g", f"""[ $1 = wal-push ] || exec {self.folder}/bin/wal-g "$@"
            echo INFO: >&2; touch {member.folder}/tries
            while [ -e "$0" ]; do sleep 0.05; done; exit 1""")
        self.addCleanup(program.unlink, missing_ok=True)
        member.sql("select txid_current()", "select pg_switch_wal()")
        while not (member.folder / "tries").exists():
            time.sleep(0.05)
        self.assertEqual(member.answer("look")["archiver"]["lastError"], "The store cannot be reached.")
        program.unlink()
        member.set(AWS_ENDPOINT=f"http://127.0.0.1:{self.store.port}")
        member.sql("select txid_current()", "select pg_switch_wal()")
        member.wait_until_archived()
        state = member.look_with_store()
        self.assertEqual((state["archiver"]["lastError"], state["store"]), (None, "ok"))
        asked = (member.folder / "backup-store").stat().st_mtime_ns
        self.assertEqual(member.answer("look")["store"], "ok")
        self.assertEqual((member.folder / "backup-store").stat().st_mtime_ns, asked)
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        member.set(AWS_ENDPOINT=f"http://127.0.0.1:{silent.getsockname()[1]}")
        member.sql("alter system set archive_command = '/bin/true'", "select pg_reload_conf()")
        # The time limit expires when the test says so, so `look` has to return without the store's answer.
        expired = member.folder / "expired"
        member.program("timeout", f"until [ -e {expired} ]; do sleep 0.1; done; exit 124")
        self.addCleanup(expired.touch)
        state = member.answer("look")
        # It may only be slow.
        self.assertEqual((state["archives"], state["store"]), (False, None))
        expired.touch()
        self.assertEqual(member.look_with_store()["store"], "The store does not answer in time.")

    def test_a_store_that_needs_long_is_no_trouble(self):
        member = Member(self.folder, "patient", self.store.port, WALG_S3_PREFIX="s3://bucket/patient")
        member.create()
        self.addCleanup(member.stop_server)
        member.answer("backup")
        (place,) = (self.store.objects / "patient").iterdir()
        (place / "proofs").mkdir()
        for year in (2028, 2030, 2029):
            (place / f"proofs/{year}-01-01T00:00:00Z.json").write_text(f'{{"start":"{year}"}}\n')
        state = member.look_with_store()
        self.assertEqual(state["store"], "ok")
        self.assertEqual(state["backups"][0]["proofs"], [{"start": "2030"}])
        self.assertEqual(len(member.answer("list")["places"][0]["proofs"]), 3)
        released = member.folder / "released"
        member.program("wal-g", f"until [ -e {released} ]; do sleep 0.1; done; exit 1")
        self.addCleanup(released.touch)
        # Who looks once an hour has no newer one.
        for minutes in (5, 90):
            then = time.time() - minutes * 60
            os.utime(member.folder / "backups/store.env", (then - 9, then - 9))
            os.utime(member.folder / "backup-store", (then, then))
            state = member.answer("look")
            self.assertEqual((state["store"], len(state["backups"])), ("ok", 1))
        # Another member may have led since.
        history = member.data / "pg_wal/00000002.history"
        history.touch()
        self.assertEqual(member.answer("look")["store"], None)
        history.unlink()
        # After a backup or a proof, the last answer is none.
        self.assertEqual(member.archive("forget"), (0, "", ""))
        state = member.answer("look")
        self.assertEqual((state["store"], len(state["backups"])), (None, 1))

    def test_a_full_disk_does_not_read_as_a_store_without_backups(self):
        member, told = self.leader, "There is no room left on the disk."
        member.archive("forget")
        known = member.look_with_store()
        self.assertEqual((known["store"], bool(known["backups"])), ("ok", True))
        full = member.folder / "backup-list.new"
        full.symlink_to("/dev/full")
        self.addCleanup(member.archive, "forget")
        self.addCleanup(full.unlink)
        member.archive("forget")
        state = member.look_with_store()
        self.assertEqual((state["store"], state["backups"]), (told, known["backups"]))
        # Not even that could be written.
        (member.folder / "backup-store").write_text("")
        self.assertEqual(member.answer("look")["store"], told)

    def test_without_the_log_there_is_no_backup(self):
        member = Member(self.folder, "no-archive", self.store.port, WALG_S3_PREFIX="s3://bucket/none")
        member.create()
        self.addCleanup(member.stop_server)
        state = member.answer("look")
        self.assertEqual((state["archives"], state["mode"]), (True, "on"))
        member.sql("alter system set archive_mode = off")
        member.stop_server()
        member.run_server()
        state = member.answer("look")
        self.assertEqual((state["archives"], state["mode"]), (False, "off"))
        for command in ("backup", "flush"):
            self.assertEqual(
                member.archive(command),
                (1, "", "archive_mode is off, and without the WAL no backup can be restored."))

    def test_every_store_gets_everything_and_one_that_fails_is_named(self):
        member = Member(self.folder, "twice", self.store.port, WALG_S3_PREFIX="s3://bucket/first",
                        STORES="2")
        settings = member.folder / "backups/store.env"
        more = settings.read_text() + 'if [ "${STORE:-1}" = 2 ]; then\n%s\nfi\n'
        second = "WALG_S3_PREFIX=s3://bucket/second"
        settings.write_text(more % second)
        member.create()
        self.addCleanup(member.stop_server)
        member.answer("backup")
        for store in "first", "second":
            (place,) = (self.store.objects / store).iterdir()
            self.assertTrue(list((place / "basebackups_005").glob("*_backup_stop_sentinel.json")))
            self.assertTrue(list((place / "wal_005").glob("*.lz4")))
        settings.write_text(more % f"{second} AWS_SECRET_ACCESS_KEY=other")
        self.assertEqual(member.look_with_store()["store"], "Store 2: The store refuses the key.")
        member.sql("create table film ()", "select pg_switch_wal()")
        # While it tries, the reason may be half written.
        member.look_until(
            "the archiver names the second store",
            lambda state: (state["archiver"]["lastError"] or "").startswith("Store 2: The store "))
        settings.write_text(more % second)
        member.wait_until_archived()

    def test_restored_members_have_the_passwords_of_today(self):
        member = self.member("passwords")
        process = member.start("restore", "latest", PGUSER_SUPERUSER="postgres",
                               PGPASSWORD_SUPERUSER="it's <new> & \"mine\" \\")
        self.assertEqual(finished(process)[0], 0)
        rules = member.folder / "rules.conf"
        rules.write_text("local all all scram-sha-256\n")
        rules.chmod(0o644)
        with open(member.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write(f"hba_file = '{rules}'\n")
        member.run("pg_ctl", "-D", member.data, "-l", member.folder / "log", "-W", "-o",
                   f"-k {member.folder}", "start")
        self.addCleanup(member.stop_server)
        # Spilo writes passwords like this.
        password = "it&#x27;s &lt;new&gt; &amp; &quot;mine&quot; \\"
        for _ in range(100):
            outcome = subprocess.run(
                ["psql", "-XAtw", "-h", str(member.folder), "-U", "postgres", "-c", "select 1"],
                env={"PATH": "/usr/bin:/bin", "PGPASSWORD": password}, capture_output=True, text=True,
                check=False)
            if outcome.returncode == 0 or "authentication" in outcome.stderr:
                break
            time.sleep(0.1)
        self.assertEqual(outcome.stdout, "1\n", outcome.stderr)

    def test_a_log_that_waited_arrives_over_a_slow_line(self):
        member = Member(self.folder, "slow", free_port(), WALG_S3_PREFIX="s3://bucket/slow")
        member.create()
        self.addCleanup(member.stop_server)
        member.sql("create table film (id text)", "alter table film alter id set storage external")
        for _ in range(8):
            # A megabyte that cannot be compressed.
            member.sql("insert into film select string_agg(md5(random()::text), '') from"
                       " generate_series(1, 24000)", "select pg_switch_wal()")
        meter = member.folder / "carried"
        line = SlowLine(self.store, 2_000_000, meter)
        self.addCleanup(line.stop)
        # The time limit expires once the line has carried 4 MB: enough for one file, but not for eight.
        member.program("timeout", f"""shift 2; end=$(($(stat -c %s {meter}) + 4000000)); "$@" &
            while kill -0 $! 2>/dev/null; do
                [ "$(stat -c %s {meter})" -lt $end ] || {{ kill $!; exit 124; }}
                sleep 0.1
            done
            wait $!""")
        member.set(AWS_ENDPOINT=f"http://127.0.0.1:{line.port}")
        member.wait_until_archived()

    def test_a_leader_stops_soon_while_its_store_hangs(self):
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        member = Member(self.folder, "stops", silent.getsockname()[1],
                        WALG_S3_PREFIX="s3://bucket/stops")
        tries = member.folder / "tries"
        member.program("timeout", f"""echo >>'{tries}'; seconds=$(($2 / 20 + 1)); shift 2
                                      exec /usr/bin/timeout --foreground "$seconds" "$@" """)
        member.create()
        self.addCleanup(
            lambda: (member.data / "postmaster.pid").exists() and member.stop_server())
        member.sql("create table film (id int)", "select pg_switch_wal()")
        while not tries.exists():
            time.sleep(0.1)
        before = len(tries.read_text(encoding="ascii"))
        member.run("pg_ctl", "-D", member.data, "-m", "fast", "-w", "stop")
        # One may have begun as the server began to stop, and the store is asked whether it is there.
        self.assertLess(len(tries.read_text(encoding="ascii")) - before, 3)
        # What hung for long holds up nobody for as long again.
        member.program("timeout", f"echo $2 >>'{tries}'; exit 124")
        member.run_server()
        tries.write_text("")
        for _ in range(2):
            member.archive("push", str(member.data / "PG_VERSION"))
        self.assertNotIn("120", tries.read_text(encoding="ascii"))

    def test_after_a_crash_a_silent_store_holds_up_nobody_and_gets_all_later(self):
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        member = Member(self.folder, "crashes", silent.getsockname()[1],
                        WALG_S3_PREFIX="s3://bucket/crashes")
        asked = member.folder / "asked"
        member.program("timeout", f"""echo >>{asked}; shift 2
                                      exec /usr/bin/timeout --foreground 2 "$@" """)
        member.create()
        member.sql("create table film (id int)")
        for number in range(12):
            member.sql(f"insert into film values ({number})", "select pg_switch_wal()")
        notes = (member.data / "postmaster.pid").read_text()
        member.stop_server()
        # A crash leaves this file, and in a new container another process has that number.
        _, _, rest = notes.partition("\n")
        (member.data / "postmaster.pid").write_text(f"{os.getpid()}\n{rest}")
        # What Patroni does then (_archive_ready_wals, cleanup_archive_status).
        asked.write_text("")
        log = member.data / "pg_wal"
        waiting = sorted(mark.stem for mark in (log / "archive_status").glob("*.ready"))
        self.assertGreater(len(waiting), 10)
        for file in waiting:
            self.assertEqual(member.archive("push", str(log / file))[::2],
                             (1, "The store does not answer in time."))
        self.assertEqual(len(asked.read_text()), 1)
        for mark in (log / "archive_status").iterdir():
            mark.unlink()
        (member.data / "postmaster.pid").unlink()
        (member.data / "standby.signal").touch()
        member.run_server()
        self.addCleanup(member.stop_server)
        (member.folder / "bin/timeout").unlink()
        member.set(AWS_ENDPOINT=f"http://127.0.0.1:{self.store.port}")
        # One arrived after all.
        place = self.store.objects / f"crashes/{self.place}/wal_005"
        self.assertEqual(member.archive("push", str(log / waiting[5]))[0], 0)
        member.sql("select pg_promote()")
        self.assertEqual(member.archive("flush"), (0, "", ""))
        self.assertEqual([file for file in waiting if not (place / f"{file}.json").exists()], [])

    def test_a_planned_switchover_does_not_wait_for_the_store(self):
        first, second, third = (
            Member(self.folder, name, self.store.port, WALG_S3_PREFIX="s3://bucket/hands-over")
            for name in ("hands-over", "takes-over", "takes-over-next"))
        first.create()
        first.sql("create table film (id int)")
        for old, new in ((first, second), (second, third)):
            new.follow(old)
            self.addCleanup(
                lambda each=new: (each.data / "postmaster.pid").exists() and each.stop_server())
            # Whoever looks has the store asked for the history that would come next.
            (new.folder / "backup-next").unlink()
            self.assertFalse(new.answer("look")["leads"])
            while not (new.folder / "backup-next").exists():
                time.sleep(0.05)
            asked = new.folder / "asked"
            program = new.program("wal-g", f'echo "$*" >>{asked}; sleep 5; exit 1')
            old.sql("insert into film values (1)")
            old.stop_server("fast")
            new.run("pg_ctl", "-D", new.data, "-w", "promote")
            self.assertNotIn("wal-fetch", asked.read_text() if asked.exists() else "")
            program.unlink()
        self.assertEqual(third.sql("select count(*) from film"), "2")
        self.assertEqual(third.archive("flush"), (0, "", ""))

    def test_a_promotion_after_a_crash_gets_what_only_the_store_has(self):
        old, new = (Member(self.folder, name, self.store.port, WALG_S3_PREFIX="s3://bucket/ahead")
                    for name in ("ahead", "behind"))
        old.create()
        old.sql("create table film (id int)")
        new.follow(old)
        self.addCleanup(new.stop_server)
        new.answer("look")
        new.sql("alter system set primary_conninfo = 'host=/nowhere'", "select pg_reload_conf()")
        for number in range(3):
            old.sql(f"insert into film values ({number})", "select pg_switch_wal()")
        old.wait_until_archived()
        old.stop_server()
        new.sql("select pg_promote()")
        self.assertEqual(new.sql("select count(*) from film"), "3")

    def test_a_former_leader_is_rewound_with_what_the_store_has(self):
        old, new = (Member(self.folder, name, self.store.port, WALG_S3_PREFIX="s3://bucket/rewound")
                    for name in ("former", "present"))
        old.create()
        old.sql("create table film (id int)")
        new.follow(old)
        self.addCleanup(new.stop_server)
        old.sql("checkpoint")
        new.sql("select pg_promote()", "insert into film values (1)", "checkpoint")
        for number in range(12):
            old.sql(f"insert into film values (-{number})", "select pg_switch_wal()")
            old.wait_until_archived()
            old.sql("checkpoint")
        old.stop_server("fast")
        # A store that was silent a moment ago is asked all the same.
        (old.folder / "backup-down").touch()
        asked = old.folder / "asked"
        old.program("wal-g", f'echo "$*" >>{asked}; exec {self.folder}/bin/wal-g "$@"')
        old.run("pg_rewind", "--restore-target-wal", "-D", old.data, "--source-server",
                f"host={new.folder} user=postgres dbname=postgres")
        self.assertIn("wal-fetch", asked.read_text(encoding="utf-8"))
        old.archive_by_itself()
        with open(old.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write(f"primary_conninfo = 'host={new.folder} user=postgres'\n")
        (old.data / "standby.signal").touch()
        old.run_server()
        self.addCleanup(old.stop_server)
        self.assertEqual(old.sql("select id from film"), "1")

    def test_a_replica_makes_no_backup_and_starts_while_the_store_is_down(self):
        member = self.member("replica", port=free_port())
        self.leader.run("pg_basebackup", "-h", self.leader.folder, "-U", "postgres", "-R", "-c", "fast",
                        "-D", member.data)
        member.archive_by_itself()
        member.run_server()
        self.addCleanup(member.stop_server)
        self.assertEqual(member.archive("backup", "cron"), (0, "", ""))
        self.assertEqual(member.archive("backup"), (1, "", "Another member leads."))
        self.assertEqual(member.archive("flush"), (1, "", "Only the leader can do that."))
        state = member.answer("look")
        self.assertEqual((state["leads"], state["store"]), (False, None))

    def test_a_recovery_takes_nothing_for_the_end_of_the_log_but_its_end(self):
        files = sorted((self.copy("lost") / "wal_005").glob("*[0-9A-F].lz4"))
        files[-2].unlink()
        there, lost, after = files[-1].stem, files[-2].stem, "0000000100000000000000FF"
        member = self.member("recovers", "lost")
        other = self.member("other-key", "lost", ENCRYPTION_KEY="s3cret-but-another")
        down = self.member("down", "lost", port=free_port())
        # WAL-G says of each file that a bucket which is gone does not have it.
        gone = self.member("gone", "lost")
        gone.set(WALG_S3_PREFIX="s3://gone/lost")
        for each in (member, other, down, gone):
            each.data.mkdir()
            (each.data / "backup_place").write_text(f"{self.place}\n", encoding="ascii")
            (each.data / "recovery.signal").touch()
            (each.folder / "backup-plan").write_text(f"wal {files[0].stem} {there}\n", encoding="ascii")
            shutil.chown(each.data, **OWNER) if OWNER else None
        # It tries for an hour.
        for each in (other, down):
            each.pass_time()
        for each, name, status in ((member, there, 0), (member, lost, 200), (member, after, 1),
                                   (member, "00000002.history", 1), (other, there, 200),
                                   (down, there, 200), (gone, there, 200)):
            self.assertEqual(each.archive("fetch", name, each.data / name)[0], status, name)
        # `pg_ctl -D data` has Postgres name its folder so, and the last rows were gone.
        (down.data / "PG_VERSION").touch()
        self.assertEqual(finished(down.start("fetch", there, "RECOVERYXLOG", folder=down.data,
                                             PGDATA=down.data.name))[0], 200)
        # A standby asks its leader next.
        for each, name in ((member, lost), (other, there), (down, there)):
            (each.data / "recovery.signal").unlink(missing_ok=True)
            self.assertEqual(each.archive("fetch", name, each.data / "standby")[0], 1, name)
        # One that failed is left alone for a while, or each question would hold up a failover.
        down.set(AWS_ENDPOINT=f"http://127.0.0.1:{self.store.port}")
        self.assertEqual(down.archive("fetch", there, down.data / "standby")[0], 1)
        (down.folder / "backup-down").unlink()
        self.assertEqual(down.archive("fetch", there, down.data / "standby")[0], 0)

    def test_a_connection_that_is_cut_does_not_end_a_restore(self):
        member = self.member("cut-off")
        asked = member.folder / "asked"
        member.program("wal-g", f"""
            [ $1 != wal-fetch ] || echo >>{asked}
            [ "$1 $(cat {asked} 2>/dev/null | wc -l)" != "wal-fetch 5" ] ||
                {{ echo half >"$3"; echo 'ERROR: x y download: unexpected EOF' >&2; exit 1; }}
            exec {self.folder}/bin/wal-g "$@" """)
        self.assertEqual(member.archive("restore", "latest")[::2], (0, ""))
        self.assertGreater(len(asked.read_text()), 5)
        self.assertEqual(self.films(member), "3")

    def test_a_long_archive_is_listed_in_time(self):
        member = self.member("long")
        asked = member.folder / "asked"
        # A second stands for a minute.
        member.program("timeout", """seconds=$2; shift 2
            case "$*" in *"st ls wal_005/"*) seconds=$(((seconds + 59) / 60)) ;; esac
            exec /usr/bin/timeout --foreground "$seconds" "$@" """)
        member.program("wal-g", f"""
            [ "$*" != "st ls wal_005/" ] || {{ echo >>{asked}; sleep 3; }}
            exec {self.folder}/bin/wal-g "$@" """)
        self.assertEqual(member.archive("check", "latest")[::2], (0, ""))
        self.assertEqual(len(asked.read_text()), 1)
        self.assertEqual(member.archive("restore", "latest")[::2], (0, ""))
        self.assertEqual(len(asked.read_text()), 2)

    def test_a_file_of_the_log_may_arrive_after_later_ones(self):
        folder = self.copy("late") / "wal_005"
        late = sorted(folder.glob("*[0-9A-F].json"))[-3]
        for file in (late, late.with_suffix(".lz4")):
            file.rename(self.folder / file.name)
        member = self.member("waits", "late")
        self.assertRegex(member.archive("check", "latest")[2], "^The WAL archive lacks the segment ")
        self.store.set_age(folder, 10)
        waits = member.folder / "waits"
        member.program("sleep", f'[ $1 != 2 ] || touch {waits}; exec /usr/bin/sleep "$@"')
        for command in ("check", "restore"):
            running = member.start(command, "latest")
            while not waits.exists():
                self.assertIsNone(running.poll())
                time.sleep(0.05)
            for file in (late, late.with_suffix(".lz4")):
                (self.folder / file.name).rename(file)
            self.assertEqual(finished(running)[::2], (0, ""))
            if command == "check":
                waits.unlink()
                for file in (late, late.with_suffix(".lz4")):
                    file.rename(self.folder / file.name)
        self.assertEqual(self.films(member), "3")

    def test_one_can_go_to_the_end_of_what_is_before_a_lost_file(self):
        folder = self.copy("cut") / "wal_005"
        before, lost = sorted(folder.glob("*[0-9A-F].json"))[-3:-1]
        for file in (lost, lost.with_suffix(".lz4")):
            file.unlink()
        # As if nobody had committed anything until the file was sent.
        about = re.sub('(?<="created_time":")[^"]*', "2099-01-01T00:00:00Z", before.read_text())
        before.write_text(about)
        self.store.set_age(folder, 600)
        member = self.member("goes-there", "cut")
        self.assertEqual(member.archive("restore", self.between[1])[::2], (0, ""))
        self.assertEqual(self.films(member), "2")
        self.assertRegex(self.member("not-there", "cut").archive("check", "latest")[2],
                         "^The WAL archive lacks the segment ")

    def test_a_backup_leaves_memory_and_time_to_the_database(self):
        asked = self.leader.folder / "asked"
        program = self.leader.program("wal-g", f"""
            echo "$1 $WALG_UPLOAD_CONCURRENCY $WALG_S3_MAX_PART_SIZE $(nice)" >>{asked}
            exec {self.folder}/bin/wal-g "$@" """)
        self.leader.answer("backup")
        program.unlink()
        lines, usual = min(os.cpu_count(), 10), os.nice(0)
        self.assertIn(f"backup-push {lines} 8388608 {min(usual + 5, 19)}\n", asked.read_text())

    def test_one_backup_at_a_time_and_all_commits_on_demand(self):
        running = [self.leader.start("backup") for _ in range(2)]
        outcomes = sorted(finished(process) for process in running)
        self.assertEqual([outcome[0] for outcome in outcomes], [0, 1])
        self.assertEqual(outcomes[1][2], "Another backup is being made.")
        last = now()
        self.assertEqual(self.leader.archive("flush"), (0, "", ""))
        self.assertGreaterEqual(self.leader.answer("list")["places"][0]["reachesTo"], last[:19] + "Z")

    def test_who_holds_up_others_waits_for_short_backups_only(self):
        member = Member(self.folder, "begins", self.store.port, WALG_S3_PREFIX="s3://bucket/begins")
        member.create()
        self.addCleanup(member.stop_server)
        self.assertEqual(member.archive("backup", "begin"), (0, "", ""))
        self.assertEqual(len(member.answer("list")["places"][0]["backups"]), 1)
        program = member.refuse("backup-push")
        status, _, error = member.archive("backup", "begin")
        self.assertEqual((status, error[:10]), (1, "The store "))
        program.unlink()
        # Half a second stands for each five minutes.
        member.program("seq", "[ $1 != 600 ] || set 1; exec /usr/bin/seq $1")
        program = member.program("wal-g", f"""
            while [ $1 = backup-push ] && [ -e {member.folder}/slow ]; do sleep 0.1; done
            exec {self.folder}/bin/wal-g "$@" """)
        (member.folder / "slow").touch()
        began = now()
        # One that runs already will do.
        for _ in range(2):
            self.assertEqual(member.archive("backup", "begin"), (0, "", ""))
            self.assertGreaterEqual(member.answer("look")["begun"], began[:19] + "Z")
        self.assertEqual(member.archive("backup"), (1, "", "Another backup is being made."))
        # Who needs one in the store waits for that one.
        member.program("flock", f'touch {member.folder}/asked; exec /usr/bin/flock "$@"')
        waiting = member.start("backup", "wait")
        while not (member.folder / "asked").exists():
            time.sleep(0.05)
        (member.folder / "slow").unlink()
        self.assertEqual(finished(waiting), (0, "", ""))
        while member.answer("look")["begun"]:
            time.sleep(0.1)
        self.assertEqual(len(member.answer("list")["places"][0]["backups"]), 2)

    def test_wrong_words_are_told_the_right_ones(self):
        for shell in ("sh", "bash"):
            for words in ((), ("push",), ("restore",), ("destroy", "all")):
                status, output, error = self.leader.archive(*words, shell=shell)
                self.assertEqual((status, output), (2, ""))
                self.assertRegex(error, r"^prove \[DATA\]")

    def test_no_secret_is_in_a_process_or_a_file(self):
        secrets = [*SECRETS.values(), hashlib.sha256(SECRETS["ENCRYPTION_KEY"].encode()).hexdigest()]
        member, seen = self.member("secrets"), set()
        running = member.start("restore", "latest", shell="bash")
        while running.poll() is None:
            for process in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
                try:
                    seen.add(process.read_text(errors="replace"))
                except OSError:
                    continue
            time.sleep(0.03)
        self.assertEqual(finished(running)[0], 0)
        self.assertTrue(any("wal-fetch" in line for line in seen))
        files = [file.read_text(errors="replace") for file in member.folder.glob("backup-*") if file.is_file()]
        for secret in secrets:
            self.assertFalse([text for text in (*seen, *files, *Member.outputs) if secret in text])


if __name__ == "__main__":
    unittest.main()
