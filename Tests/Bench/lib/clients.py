"""Clients of the lab's database: one that writes, and sessions that idle."""

import json
import os
import select
import signal
import subprocess
import time

import lab
from measure import BenchError


class Client:
    """A program of the lab, from its first word on for as long as the block goes on."""

    def __init__(self, ready, program, *arguments, password=None):
        self.ready = ready
        self.password = password or lab.secrets()["PGPASSWORD_SUPERUSER"]
        self.command = [os.path.join(lab.ROOT, "Tests/Lab", program), *arguments]
        self.process = None

    def __enter__(self):
        self.process = subprocess.Popen(
            self.command, env=dict(os.environ, PGPASSWORD=self.password),
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        heard, _, _ = select.select([self.process.stderr], [], [], 60)
        line = self.process.stderr.readline() if heard else b""
        if line.strip() != self.ready:
            self.__exit__()
            raise BenchError(f"{self.command[0]} did not begin within 60 s: " + (
                line.decode(errors="replace").strip() or "no connection"))
        self.began = time.time()
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def finish(self):
        self.process.send_signal(signal.SIGTERM)
        said, _ = self.process.communicate(timeout=120)
        return json.loads(said)


class Writer(Client):
    """Row after row on one connection: through a HAProxy, or to whichever member takes them."""

    def __init__(self, hosts=None, port=lab.WRITE_PORT, user="postgres", database="postgres", password=None):
        through, reads = list(lab.NODES.values())[:2]
        super().__init__(b"writing", "writer.py", "--host", hosts or through, "--port", str(port),
                         "--verify", f"{reads}:{lab.READ_PORT}", "--user", user, "--database", database,
                         password=password)

    def finish(self):
        report = super().finish()
        if report["rows_lost"] is None:
            raise BenchError(f"the writer's rows could not be read back: {report}")
        return report


class Sessions(Client):
    """As those of a pool: open, and idle. `finish` tells how many still answer."""

    COUNT = 50

    def __init__(self, port):
        super().__init__(b"open", "sessions.py", "--host", next(iter(lab.NODES.values())),
                         "--port", str(port), "--sessions", str(self.COUNT))


def drop_writers_table():
    lab.sql("drop table if exists matriarch_lab_writer")
