#!/usr/bin/python3
"""Who may connect without TLS, on a real PostgreSQL behind a real HAProxy.

Both get the files that the rendering tests hold the program to, in a network of their own, where
addresses of strangers and of friends are all on the loopback. `make test-deps` installs both.
"""

import ctypes
import os
import pathlib
import shutil
import subprocess
import time
import unittest

from test_database import OWNER, Server
from timeouts import FACTOR

GOLDEN = pathlib.Path(__file__).parents[2] / "Unit/RenderingTests/Golden"
NETWORK = 0x40000000  # CLONE_NEWNET
# The server itself, a stranger, and a container.
ITSELF, STRANGER, CONTAINER = "203.0.113.10", "198.18.0.1", "172.18.0.5"


def own_network(stack):
    """From here on, until the tests are over."""
    libc = ctypes.CDLL(None, use_errno=True)
    old = os.open("/proc/self/ns/net", os.O_RDONLY)
    if libc.unshare(NETWORK):
        raise unittest.SkipTest("only root can make a network of its own")

    def back():
        libc.setns(old, NETWORK)
        os.close(old)

    stack(back)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    for address in (ITSELF, STRANGER, CONTAINER):
        subprocess.run(["ip", "address", "add", f"{address}/32", "dev", "lo"], check=True)


class PlainConnectionTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        own_network(cls.addClassCleanup)
        cls.server = server = Server()
        cls.addClassCleanup(server.stop)
        folder = pathlib.Path(server.folder)
        subprocess.run(
            ["openssl", "req", "-nodes", "-new", "-x509", "-subj", "/CN=db", "-keyout",
             folder / "data/server.key", "-out", folder / "data/server.crt"],
            check=True, capture_output=True)
        for file in ("server.key", "server.crt"):
            os.chmod(folder / "data" / file, 0o600)
            if OWNER:
                shutil.chown(folder / "data" / file, **OWNER)
        rules = (GOLDEN / "access-rules.conf").read_text(encoding="utf-8")
        # Every address here is one of the server's own.
        (folder / "rules.conf").write_text(rules.replace("samenet", "172.18.0.0/16"), "utf-8")
        server.sql("postgres", "alter role postgres password 'x'")
        server.run("pg_ctl", "-D", folder / "data", "-m", "fast", "-w", "stop")
        server.run("pg_ctl", "-D", folder / "data", "-l", folder / "log", "-w", "-o",
                   f"-c listen_addresses=* -c port=5432 -c unix_socket_directories={folder}"
                   f" -c ssl=on -c hba_file={folder}/rules.conf", "start")
        cls.start_haproxy(folder / "haproxy.cfg")

    @classmethod
    def start_haproxy(cls, file):
        text = (GOLDEN / "single-haproxy.cfg").read_text(encoding="utf-8")
        # Nobody answers as Patroni here.
        for name in ("postgres-1", "postgres-2", "postgres-3"):
            text = text.replace(f"{name}:5432 check port 8008", f"{CONTAINER}:5432")
        file.write_text(text, encoding="utf-8")
        # pylint: disable=consider-using-with
        haproxy = subprocess.Popen(["haproxy", "-db", "-f", file], stderr=subprocess.PIPE)

        def stop():
            haproxy.kill()
            haproxy.communicate()

        cls.addClassCleanup(stop)
        # Beside a build it may take seconds to listen.
        end = time.monotonic() + 60 * FACTOR
        for port in ("5000", "5001"):
            while True:
                try:
                    cls.server.run("pg_isready", "-h", ITSELF, "-p", port)
                    break
                except RuntimeError:
                    if time.monotonic() > end:
                        raise
                    time.sleep(0.1)

    def connect(self, host, port, mode, *before):
        """On a loopback, who asks an address has that address."""
        statements = [*before, "select ssl from pg_stat_ssl where pid = pg_backend_pid()"]
        return self.server.run(
            "psql", "-XAtqw", f"host={host} port={port} user=postgres dbname=postgres"
            f" password=x connect_timeout=20 gssencmode=disable sslmode={mode}",
            *(word for statement in statements for word in ("-c", statement)),
            env={**os.environ, "HOME": self.server.folder})

    def refused(self, why, *way):
        with self.assertRaisesRegex(RuntimeError, why):
            self.connect(*way)

    def test_strangers_need_tls_at_a_member(self):
        self.assertEqual(self.server.sql("postgres", "select error from pg_hba_file_rules"
                                         " where error is not null"), "")
        self.refused("no pg_hba.conf entry .*no encryption", STRANGER, 5432, "disable")
        self.assertEqual(self.connect(STRANGER, 5432, "require"), "t")
        for host in ("127.0.0.1", "::1", ITSELF, CONTAINER):
            self.assertEqual(self.connect(host, 5432, "disable"), "f", host)

    def test_strangers_need_tls_at_haproxy(self):
        for port in (5000, 5001):
            self.refused("closed the connection", STRANGER, port, "disable")
            self.assertEqual(self.connect(STRANGER, port, "require"), "t")
            # As most clients do, who try TLS first.
            self.assertEqual(self.connect(STRANGER, port, "prefer"), "t")
            for host in (ITSELF, CONTAINER):
                self.assertEqual(self.connect(host, port, "disable"), "f", host)

    def test_ending_a_query_needs_no_tls(self):
        # psql asks for that on another connection, when it is interrupted.
        with self.assertRaisesRegex(RuntimeError, "canceling statement due to user request"):
            self.connect(STRANGER, 5000, "require", "\\! (sleep 1; kill -INT $PPID) &",
                         "select pg_sleep(30)")


if __name__ == "__main__":
    unittest.main()
