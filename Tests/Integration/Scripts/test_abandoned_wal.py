#!/usr/bin/python3
"""A leader that is cut off from the other servers can still archive WAL after the failover.

A replica must follow the new leader instead of replaying that WAL. The tests use a real PostgreSQL and a real S3 store.
"""

import unittest

from archive_lab import Member, Store, new_folder, wait_for


class AbandonedWALTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = new_folder(cls)
        cls.store = Store(cls.folder)
        cls.addClassCleanup(cls.store.stop)

    def rows_of_replica_after_failover(self, name, *last_statements):
        old, new, replica = (
            Member(self.folder, f"{name}-{role}", self.store.port, WALG_S3_PREFIX=f"s3://bucket/{name}")
            for role in ("old", "new", "replica"))
        old.create()
        self.addCleanup(old.stop_server)
        new.follow(old)
        self.addCleanup(new.stop_server)
        old.sql("create table film (title text)")
        replica.follow(old)
        replica.stop_server("fast")
        old.sql("insert into film values ('before')", *last_statements)
        end = old.sql("select pg_current_wal_lsn()")
        wait_for("the next leader has all WAL", lambda: new.sql(f"select pg_last_wal_replay_lsn() >= '{end}'") == "t")

        new.sql("select pg_promote()", "insert into film values ('of the new leader')")
        new.wait_until_archived()
        for _ in range(2):
            old.sql("insert into film values ('of the old leader')", "select pg_switch_wal()")
        old.wait_until_archived()

        with open(replica.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write(f"primary_conninfo = 'host={new.folder} user=postgres'\n")
        replica.run_server()
        self.addCleanup(replica.stop_server)
        wait_for("the replica has passed the failover", lambda: replica.sql("select count(*) > 1 from film") == "t")
        return replica.sql("select title from film order by title").splitlines()

    def test_a_timeline_that_branches_off_within_a_segment(self):
        self.assertEqual(self.rows_of_replica_after_failover("within"), ["before", "of the new leader"])

    def test_a_timeline_that_branches_off_at_the_end_of_a_segment(self):
        self.assertEqual(self.rows_of_replica_after_failover("between", "select pg_switch_wal()"),
                         ["before", "of the new leader"])

    def test_segments_are_fetched_unless_the_replica_leaves_their_timeline(self):
        leader, replica = (Member(self.folder, name, self.store.port, WALG_S3_PREFIX="s3://bucket/fetched")
                           for name in ("leader", "replica"))
        leader.create()
        self.addCleanup(leader.stop_server)
        replica.follow(leader)
        passed = leader.sql("select pg_current_wal_lsn()")
        leader.sql("create table film (title text)")
        wait_for("the replica has the table", lambda: replica.sql("select to_regclass('film')") == "film")
        replica.stop_server("fast")
        positions = [leader.sql("insert into film values ('a')", "select pg_switch_wal()") for _ in range(3)]
        segments = [leader.sql(f"select pg_walfile_name('{position}')") for position in positions]
        leader.wait_until_archived()

        def fetched(branch, next_branch="1/0"):
            history = f"1\t{branch}\tno recovery target specified\n\n2\t{next_branch}\tno recovery target specified\n"
            (replica.data / "pg_wal/00000003.history").write_text(history, encoding="utf-8")
            results = []
            for segment in segments:
                (replica.data / "pg_wal/RECOVERYXLOG").unlink(missing_ok=True)
                results.append(replica.archive("fetch", segment, "pg_wal/RECOVERYXLOG", folder=replica.data))
            return [error if status else "fetched" for status, _, error in results]

        self.assertEqual(fetched(positions[1]), ["fetched"] + [
            f"Not fetching {segment}, because a failover ended its timeline at {positions[1]}."
            for segment in segments[1:]])
        self.assertEqual(fetched(passed), ["fetched"] * 3)
        # After PITR to a point before the first promotion.
        self.assertEqual(fetched("1/0", next_branch=positions[1]), fetched(positions[1]))


if __name__ == "__main__":
    unittest.main()
