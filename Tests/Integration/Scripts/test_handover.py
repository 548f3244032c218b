#!/usr/bin/python3
"""The script that runs before a shutdown. Mocks stand for docker and systemctl, and the connections are real."""

import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import unittest

from test_plain_connections import own_network

SERVERS = pathlib.Path(__file__).resolve().parents[3] / "Sources/Core/Parts/Servers"
# Each container is a file with its labels, its environment and its role. `exec` only records its command.
DOCKER = r"""#!/bin/sh
cd "$CONTAINERS" || exit
case $1 in
    ps)
        for name in *; do
            for word; do case $word in label=*) grep -q "^${word#label=}" "$name" || continue 2 ;; esac; done
            echo "$name"
        done ;;
    inspect)
        case $3 in *Pid*) echo "disconnect $4" >> ../log; sed -n 's/^pid //p' "$4" ;; *) cat "$4" ;; esac ;;
    exec)
        case $7 in
            *standby.signal*) sed -n 's/^role //p' "$4" ;;
            *pg_stat_replication*) sed -n 's/^replicas //p' "$4" ;;
            *CHECKPOINT*) echo "checkpoint $4" >> ../log ;;
            "sv "*" stop patroni") echo "stop-patroni $4" >> ../log ;;
            *patronictl*) echo "await-leader $4" >> ../log ;;
            *) echo "unexpected $*" >> ../log ;;
        esac ;;
    *) echo "unexpected $*" >> ../log ;;
esac
"""
# Holds one connection to the test open, and listens, in a network namespace of its own.
PROXY = """
import socket, sys
listener = socket.create_server(("0.0.0.0", 5000))
print(flush=True)
sys.stdin.readline()
upstream = socket.create_connection(("10.99.0.1", 5432))
client = listener.accept()
print(flush=True)
sys.stdin.read()
"""


class HandoverTests(unittest.TestCase):
    def setUp(self):
        own_network(self.addCleanup)
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "containers").mkdir()
        (self.folder / "log").touch()
        for name, text in ("docker", DOCKER), ("systemctl", '#!/bin/sh\necho "$STATE"\n'):
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o755)

    def container(self, service, *lines, is_labeled=True):
        labels = ["com.docker.compose.project=shop", f"com.docker.compose.service={service}"] + ["matriarch.cluster=shop"] * is_labeled
        (self.folder / "containers" / service).write_text("\n".join([*labels, *lines, ""]))

    def shut_down(self, *arguments, state="stopping"):
        variables = {"PATH": f"{self.folder}:{os.environ['PATH']}", "CONTAINERS": str(self.folder / "containers"), "STATE": state}
        outcome = subprocess.run(["sh", SERVERS / "handover.sh", *arguments], env=variables, capture_output=True, text=True, check=False)
        self.assertEqual((outcome.returncode, outcome.stderr), (0, ""))
        return (self.folder / "log").read_text().splitlines()

    def test_clients_leave_first_then_standbys_stop_then_the_leader_and_etcd_is_last(self):
        for service in "haproxy", "pooler", "etcd-1":
            self.container(service)
        self.container("postgres-1", "PGROOT=/data", "role primary", "replicas 2", is_labeled=False)
        self.container("postgres-4", "PGROOT=/data", "role standby")
        self.container("unrelated", "role primary", is_labeled=False)
        self.assertEqual(self.shut_down(), [
            "disconnect pooler", "disconnect haproxy", "stop-patroni postgres-4", "checkpoint postgres-1", "stop-patroni postgres-1",
            "await-leader postgres-1", "disconnect etcd-1", "disconnect haproxy", "disconnect pooler", "disconnect postgres-4"])

    def test_it_acts_only_during_a_shutdown_or_on_request(self):
        self.container("postgres-1", "PGROOT=/data", "role standby", is_labeled=False)
        for state in "running", "degraded", "":
            self.assertEqual(self.shut_down(state=state), [])
        self.assertEqual(self.shut_down("now", state="running"), ["stop-patroni postgres-1"])

    def test_a_leader_without_replicas_waits_for_no_successor(self):
        self.container("postgres-1", "PGROOT=/data", "role primary", "replicas 0", is_labeled=False)
        self.assertEqual(self.shut_down(), ["checkpoint postgres-1", "stop-patroni postgres-1"])

    def test_a_proxy_resets_its_clients_and_its_sessions_on_the_leader(self):
        proxy = self.enterContext(subprocess.Popen(["unshare", "--net", sys.executable, "-c", PROXY],
                                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0))
        self.addCleanup(proxy.kill)
        proxy.stdout.readline()
        subprocess.run(["sh", "-ec", f"""ip link add host type veth peer name container netns {proxy.pid}
            ip address add 10.99.0.1/24 dev host; ip link set host up
            nsenter -n -t {proxy.pid} sh -ec 'ip address add 10.99.0.2/24 dev container; ip link set container up'"""], check=True)
        leader = self.enterContext(socket.create_server(("10.99.0.1", 5432)))
        proxy.stdin.write(b"\n")
        client = self.enterContext(socket.create_connection(("10.99.0.2", 5000), timeout=10))
        session = self.enterContext(leader.accept()[0])
        session.settimeout(10)
        proxy.stdout.readline()
        self.container("haproxy", f"pid {proxy.pid}")
        self.shut_down()
        for connection in client, session:
            with self.assertRaises(ConnectionResetError):
                connection.recv(1)
        with self.assertRaises(ConnectionRefusedError):
            socket.create_connection(("10.99.0.2", 5000), timeout=10)

    def test_a_container_on_the_servers_own_network_is_left_alone(self):
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.container("haproxy", f"pid {os.getpid()}")
        self.shut_down()
        socket.create_connection(listener.getsockname(), timeout=10).close()


if __name__ == "__main__":
    unittest.main()
