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


if __name__ == "__main__":
    unittest.main()
