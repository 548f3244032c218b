#!/usr/bin/python3
"""The fence's decisions on a real PostgreSQL. The test writes to the device as Patroni does, and supplies the time."""

import base64
import contextlib
import http.server
import importlib.util
import io
import json
import os
import pathlib
import queue
import shutil
import signal
import socket
import sys
import threading
import unittest
from unittest import mock

import psycopg2
from test_migration import PARTS, start_server, until


class FenceTests(unittest.TestCase):
    def setUp(self):
        self.server = start_server(os.environ.get("CLUSTER_PROGRAMS"))
        self.addCleanup(self.remove_server)
        self.data = pathlib.Path(self.server.folder, "data")
        spec = importlib.util.spec_from_file_location("fence", PARTS / "Postgres/Fence/fence.py")
        self.program = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(self.program)
        self.program.DEVICE, self.program.DATA = self.server.folder + "/fence", str(self.data)
        self.fence = self.start_fence()
        self.client = self.connect()

    def remove_server(self):
        self.program.stop_server()
        until(lambda: not self.program.server_processes())
        shutil.rmtree(self.server.folder)

    def start_fence(self):
        fence = self.program.Fence()
        self.addCleanup(os.close, fence.device)
        return fence

    def connect(self):
        connection = psycopg2.connect(host=self.server.folder, user="postgres")
        connection.autocommit = True
        self.addCleanup(connection.close)
        return connection.cursor()

    def arm(self, at=0):
        """Opens the device as Patroni does: without appending or truncating."""
        device = os.open(self.program.DEVICE, os.O_WRONLY)
        self.addCleanup(os.close, device)
        os.write(device, b"Ctimeout=25\n")
        self.tick(at)
        return device

    def tick(self, now):
        """Returns what the fence logs."""
        with contextlib.redirect_stdout(io.StringIO()) as log:
            self.fence.tick(now)
        return log.getvalue()

    def configure(self, **settings):
        (self.data / "patroni.dynamic.json").write_text(json.dumps(settings))

    def restart(self):
        self.server.run("pg_ctl", "-D", str(self.data), "-l", self.server.folder + "/log", "restart")
        self.client = self.connect()

    def expect_running(self, now, reason=None):
        self.assertEqual(self.tick(now), f"fence: Patroni has not renewed the leader lock for {now} s, but {reason}\n" if reason else "")
        self.client.execute("select")

    def expect_stop(self, now):
        self.assertRegex(self.tick(now), r"so PostgreSQL was stopped\n$")
        with self.assertRaises(psycopg2.Error):
            self.client.execute("select")

    def test_it_stops_the_server_before_the_lock_expires(self):
        device = self.arm()
        os.write(device, b"1")
        self.expect_running(20)
        self.expect_running(43.6)
        self.expect_stop(43.7)
        until(lambda: not self.program.server_processes())
        self.assertEqual(self.tick(100), "")

    def test_it_follows_the_configured_ttl(self):
        self.arm()
        self.configure(ttl="60")
        self.expect_running(53)
        # Patroni raises a smaller value to 20, and then lowers retry_timeout to 9.
        self.configure(ttl=5)
        self.expect_running(13.9)
        self.expect_stop(14)

    def test_it_allows_for_a_late_signal(self):
        """Patroni's write of its status delayed the signal, and the fence acted after the lock had expired."""
        for ttl, retry_timeout in (20, 6), (30, 10), (60, 20), (20, 8), (20, 3), (300, 140):
            with self.subTest(ttl=ttl, retry_timeout=retry_timeout), mock.patch.object(self.program, "stop_server") as stop:
                self.configure(ttl=ttl, retry_timeout=retry_timeout)
                self.arm(at=retry_timeout / 3)
                self.tick(ttl - 3.1)
                stop.assert_not_called()
                self.tick(ttl - 2.9)
                stop.assert_called_once()

    def test_a_damaged_configuration_counts_as_the_default(self):
        self.arm()
        for text in ("", "[1]", '{"ttl": null}', '{"ttl": "soon"}', '{"retry_timeout": []}'):
            (self.data / "patroni.dynamic.json").write_text(text)
            self.expect_running(23)
        self.expect_stop(24)

    def test_it_does_nothing_unless_it_is_armed(self):
        self.expect_running(1000)
        os.write(self.arm(1000), b"11V")
        self.expect_running(1001)
        self.expect_running(2000)

    def test_it_can_be_armed_again(self):
        os.write(self.arm(), b"1" * 100 + b"V")
        self.tick(1)
        self.arm(10)
        self.expect_stop(34)

    def test_it_ignores_signals_from_before_its_start(self):
        self.program.DEVICE += "-old"
        pathlib.Path(self.program.DEVICE).write_bytes(b"Ctimeout=25\n111")
        self.fence = self.start_fence()
        self.expect_running(0)
        self.expect_running(1000)

    def test_it_spares_a_paused_cluster(self):
        self.arm()
        self.configure(pause=True)
        self.expect_running(30, "the cluster is paused")

    def test_it_spares_a_standby_that_a_new_patroni_started(self):
        self.arm()
        (self.data / "standby.signal").touch()
        self.restart()
        self.expect_running(30, "PostgreSQL is no longer a primary")

    def test_it_stops_a_standby_that_is_being_promoted(self):
        (self.data / "standby.signal").touch()
        self.restart()
        self.arm()
        self.expect_stop(30)

    def test_it_stops_a_primary_that_was_restarted(self):
        self.arm()
        self.restart()
        self.expect_stop(30)

    def test_it_ends_sessions_whose_postmaster_hangs(self):
        self.arm()
        postmaster = self.program.server_pid()
        os.kill(postmaster, signal.SIGSTOP)
        self.addCleanup(os.kill, postmaster, signal.SIGCONT)
        self.expect_stop(30)

    def test_an_upgrade_feeds_it_in_place_of_patroni(self):
        """A cutover that took longer than ttl was interrupted."""
        source = (PARTS / "Postgres/Upgrade/upgrade_cutover.py").read_text().replace("common.main(cutover)", "")
        cutover = {}
        with mock.patch.dict(sys.modules, upgrade_common=mock.Mock()):
            exec(source, cutover)
        self.assertEqual(cutover["FENCE_DEVICE"], "/run/postgresql/fence")
        cutover["FENCE_DEVICE"] = self.program.DEVICE
        self.arm()
        renewals = queue.Queue()

        def take(key):
            key.dcs = mock.Mock(refresh_lease=renewals.get)

        with mock.patch.object(cutover["LeaderKey"], "take", take):
            key = cutover["LeaderKey"]()
            self.expect_running(20)
            until(lambda: key.dcs)
        renewals.put(False)
        until(lambda: os.path.getsize(self.program.DEVICE))
        self.expect_running(40)
        self.expect_running(63)
        self.expect_stop(64)

    def serve_etcd(self, holder, seconds, members=("postgres-1", "postgres-2")):
        """A mock of etcd's gateway, behind an endpoint that is down."""
        def key(name):
            return base64.b64encode(f"/service/shop/{name}".encode()).decode()

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                leader = {"kvs": [{"value": base64.b64encode(holder.encode()).decode(), "lease": "7"}]}
                answers = {("/v3/kv/range", key("leader")): leader,
                           ("/v3/kv/range", key("members/"), key("members0"), True): {"kvs": [{"key": key("members/" + name)} for name in members]},
                           ("/v3/lease/timetolive", "7"): {"TTL": str(seconds.pop() if "ID" in request and seconds else -1)}}
                self.send_response(200)
                self.end_headers()
                self.wfile.write(json.dumps(answers.get((self.path, *request.values()), {})).encode())

            def log_message(self, *_):
                pass

        etcd = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=etcd.serve_forever, args=(0.02,)).start()
        self.addCleanup(etcd.server_close)
        self.addCleanup(etcd.shutdown)
        closed = socket.socket()
        self.addCleanup(closed.close)
        closed.bind(("127.0.0.1", 0))
        hosts = [f"127.0.0.1:{port}" for port in (closed.getsockname()[1], etcd.server_port)]
        self.program.PATRONI_CONFIGURATION = self.server.folder + "/postgres.yml"
        pathlib.Path(self.program.PATRONI_CONFIGURATION).write_text(json.dumps(
            {"scope": "shop", "namespace": "/service/", "postgresql": {"name": "postgres-1"}, "etcd3": {"hosts": hosts}}))

    def ask_etcd(self, now):
        self.expect_running(now)
        for request in [*self.fence.lock.requests.values(), *self.fence.others.requests.values()]:
            request.join()

    def test_it_waits_while_etcd_confirms_the_lock(self):
        """Under overload, it stopped a leader whose Patroni had renewed the lease, but not yet written to the device."""
        self.serve_etcd("postgres-1", [28])
        self.arm()
        self.ask_etcd(20)
        self.ask_etcd(44)
        self.expect_stop(45)

    def test_another_members_lock_is_no_reason_to_wait(self):
        self.serve_etcd("postgres-2", [28])
        self.arm()
        self.ask_etcd(20)
        self.expect_stop(24)

    def test_it_is_idle_until_there_is_another_member(self):
        members = ["postgres-1"]
        self.serve_etcd("postgres-1", [], members)
        self.arm()
        self.ask_etcd(5)
        self.ask_etcd(100)
        members.append("postgres-2")
        self.fence.others.refresh(105)
        until(lambda: self.fence.others.were_seen)
        self.expect_stop(105)

    def test_it_remembers_a_member_that_is_down(self):
        members = ["postgres-1", "postgres-2"]
        self.serve_etcd("postgres-1", [], members)
        self.ask_etcd(5)
        members.pop()
        self.program.DEVICE += "-after-a-restart"
        self.fence = self.start_fence()
        self.arm()
        self.ask_etcd(5)
        self.expect_stop(24)

    def test_the_check_tells_the_state(self):
        self.assertEqual(self.program.state(), "disarmed")
        self.arm()
        self.assertEqual(self.program.state(), "armed")
        self.program.DEVICE += "-unused"
        self.assertEqual(self.program.state(), "stopped")
        pathlib.Path(self.program.DEVICE).touch()
        self.assertEqual(self.program.state(), "stopped")


if __name__ == "__main__":
    unittest.main()
