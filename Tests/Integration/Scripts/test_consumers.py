#!/usr/bin/python3
"""A logical replication consumer neither keeps PostgreSQL from stopping, nor loses a change."""

import os
import pathlib
import shlex
import signal
import socket
import subprocess
import sys
import threading
import unittest

import psycopg2.extras
from test_migration import PARTS, start_server, until

sys.path.insert(0, str(PARTS.parents[2] / "Tests/Lab/images/supabase"))
import replication_client  # noqa: E402

ROLLOUT = PARTS / "Postgres/Rollout"


class ConsumerTests(unittest.TestCase):
    def setUp(self):
        self.server = server = start_server(os.environ.get("CLUSTER_PROGRAMS"))
        self.addCleanup(server.stop)
        self.data = server.folder + "/data"
        self.variables = {"PATH": f"{server.programs}:{os.environ['PATH']}", "PGHOST": server.folder, "PGDATA": self.data}
        server.sql("postgres", "create table film (id int)", "create publication supabase_realtime")
        self.address = f"host={server.folder} user=postgres"
        threading.Thread(target=replication_client.stream, args=[self.address, "realtime"], daemon=True).start()
        until(lambda: server.sql("postgres", "select state from pg_stat_replication") == "streaming")

    def add_stalled_consumer(self):
        connection = psycopg2.connect(self.address, connection_factory=psycopg2.extras.LogicalReplicationConnection)
        self.addCleanup(connection.close)
        self.cursor = connection.cursor()
        self.cursor.create_replication_slot("kept", output_plugin="test_decoding")
        self.server.sql("postgres", "alter system set wal_sender_timeout = 0", "select pg_reload_conf()")
        self.cursor.start_replication("kept")
        self.server.sql("postgres", "insert into film select generate_series(1, 100000)")

    def expect_restart(self):
        self.server.run("pg_ctl", "-D", self.data, "-l", self.server.folder + "/log", "restart")
        self.assertEqual(self.server.sql("postgres", "select count(*) from pg_logical_slot_get_changes('kept', null, null) where data ~ 'INSERT'"),
                         "100000")

    def test_the_stand_in_for_realtime_holds_up_a_shutdown(self):
        with self.assertRaisesRegex(RuntimeError, "does not shut down"):
            self.server.run("pg_ctl", "-D", self.data, "-t", "3", "stop")

    def test_patronis_hook_ends_the_consumers(self):
        self.add_stalled_consumer()
        hook = shlex.split((ROLLOUT / "before_stop.txt").read_text())
        until(lambda: subprocess.call(hook, env=self.variables) == 0)
        self.expect_restart()

    def test_the_watcher_ends_the_consumers(self):
        self.add_stalled_consumer()
        with subprocess.Popen(["sh", "-x", ROLLOUT / "end_consumers.sh"], env=self.variables, stderr=subprocess.PIPE, text=True) as watcher:
            next(line for line in watcher.stderr if "sleep 1" in line)
            # A full pipe would block the watcher.
            threading.Thread(target=watcher.stderr.read, daemon=True).start()
            self.expect_restart()

    def test_the_watcher_ends_a_silent_connection(self):
        """A client that connected during the shutdown and sent nothing delayed a switchover by a minute."""
        self.server.sql("postgres", "alter system set authentication_timeout = 600", "select pg_reload_conf()")
        self.server.run("pg_ctl", "-D", self.data, "-W", "stop")
        pid_file = pathlib.Path(self.data, "postmaster.pid")
        until(lambda: "stopping" in pid_file.read_text())
        with socket.socket(socket.AF_UNIX) as silent:
            silent.connect(f"{self.server.folder}/.s.PGSQL.5432")
            with subprocess.Popen(["sh", ROLLOUT / "end_consumers.sh"], env=self.variables):
                until(lambda: not pid_file.exists())
        self.start_again()

    def test_the_watcher_needs_no_query(self):
        """Under load, the shutdown began before any query had finished, and a switchover hung for minutes."""
        self.server.run("pg_ctl", "-D", self.data, "-W", "stop")
        pid_file = pathlib.Path(self.data, "postmaster.pid")
        until(lambda: "stopping" in pid_file.read_text())
        subprocess.run(["sh", ROLLOUT / "end_consumers.sh"], env=self.variables, check=False)
        until(lambda: not pid_file.exists())
        self.start_again()

    def start_watcher(self):
        """Returns the watcher's trace, once it has seen the running server."""
        watcher = subprocess.Popen(["sh", "-x", ROLLOUT / "end_consumers.sh"], env=self.variables, stderr=subprocess.PIPE, text=True)
        self.addCleanup(watcher.communicate)
        self.addCleanup(watcher.kill)
        next(line for line in watcher.stderr if "sleep 1" in line)
        return watcher.stderr

    def checkpointer(self):
        return int(self.server.sql("postgres", "select pid from pg_stat_activity where backend_type = 'checkpointer'"))

    def start_again(self):
        self.server.run("pg_ctl", "-D", self.data, "-l", self.server.folder + "/log", "-o",
                        f"-c listen_addresses= -c unix_socket_directories={self.server.folder}", "start")

    def test_the_watcher_ends_a_shutdown_that_hangs_after_a_crash(self):
        """A switchover on a full disk left the cluster without a leader."""
        self.server.sql("postgres", "checkpoint", "insert into film values (1)")
        trace = self.start_watcher()
        # Crash recovery reads this file. As a pipe, it holds the recovery until the shutdown has been requested.
        origins, pid_file = pathlib.Path(self.data, "pg_logical/replorigin_checkpoint"), pathlib.Path(self.data, "postmaster.pid")
        content = origins.read_bytes()
        origins.rename(origins.with_suffix(".kept"))
        os.mkfifo(origins, 0o644)
        os.kill(self.checkpointer(), signal.SIGKILL)
        with origins.open("wb") as pipe:
            origins.with_suffix(".kept").rename(origins)
            self.server.run("pg_ctl", "-D", self.data, "-W", "stop")
            until(lambda: "stopping" in pid_file.read_text())
            pipe.write(content)
        trace.read()
        self.assertFalse(pid_file.exists())
        self.start_again()
        self.assertEqual(self.server.sql("postgres", "select count(*) from film"), "1")

    def test_the_watcher_leaves_a_slow_shutdown_alone(self):
        """An immediate shutdown would empty unlogged tables."""
        self.server.sql("postgres", "create unlogged table cache as select 1")
        trace, checkpointer = self.start_watcher(), self.checkpointer()
        os.kill(checkpointer, signal.SIGSTOP)
        self.server.sql("postgres", "select pg_terminate_backend(pid) from pg_stat_replication")
        self.server.run("pg_ctl", "-D", self.data, "-W", "stop")
        for _ in range(4):
            next(line for line in trace if "hangs_after_crash" in line)
        os.kill(checkpointer, signal.SIGCONT)
        trace.read()
        self.start_again()
        self.assertEqual(self.server.sql("postgres", "table cache"), "1")


if __name__ == "__main__":
    unittest.main()
