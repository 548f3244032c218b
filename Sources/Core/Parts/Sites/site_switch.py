"""Changes which of two sites accepts writes. It runs in a member's container, as PostgreSQL's user.

A switch is one program on the old leader's server, so it runs to its end even if Matriarch is killed. Each state that
a crash of that server can leave has at most one writable site, and is recorded in Patroni's dynamic configuration.
"""

from __future__ import annotations

import base64
import contextlib
import fcntl
import http.client
import json
import os
import re
import signal
import ssl
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Any, TypeVar
from urllib.parse import urlsplit

import yaml  # type: ignore[import-untyped]

Json = dict[str, Any]
Value = TypeVar("Value")

RECORD = "matriarch_site"
STANDBY = "standby_cluster"
# With the time for the standby to replay, this is shorter than the pooler holds its clients.
SECONDS_TO_STOP = 25
SECONDS_TO_REPLAY = 15


class Failure(Exception):
    pass


def wait_for(what: str, seconds: float, probe: Callable[[], Value | None]) -> Value:
    deadline = time.monotonic() + seconds
    while True:
        reason = ""
        try:
            value = probe()
            if value:
                return value
        except (OSError, ValueError) as error:
            reason = f": {error}"
        if time.monotonic() > deadline:
            raise Failure(f"waited {seconds} s for {what}{reason}")
        time.sleep(0.03)


class Patroni:
    """The REST API of a member at either site. Both sites have the same CA and the same password."""

    def __init__(self, url: str, local: Json) -> None:
        self.url, self.local = url, local
        self.context = None
        if url.startswith("https"):
            self.context = ssl.create_default_context(cafile=local["ctl"]["cacert"])
            self.context.load_cert_chain(local["ctl"]["certfile"], local["ctl"]["keyfile"])
        login = local["restapi"].get("authentication", {})
        self.login = base64.b64encode(f"{login.get('username')}:{login.get('password')}".encode()).decode()
        self.spare: list[Future[http.client.HTTPConnection]] = []

    def connect(self) -> http.client.HTTPConnection:
        address = urlsplit(self.url).netloc
        connection = (http.client.HTTPSConnection(address, timeout=10, context=self.context) if self.context
                      else http.client.HTTPConnection(address, timeout=10))
        connection.connect()
        return connection

    def connect_ahead(self, count: int) -> None:
        """Patroni answers one request on each connection, and a distant handshake would lengthen the write pause."""
        pool = ThreadPoolExecutor(count)
        self.spare = [pool.submit(self.connect) for _ in range(count)]

    def ask(self, path: str, patch: Json | None = None) -> Json:
        connection = self.spare.pop().result() if self.spare else self.connect()
        try:
            if patch is None:
                connection.request("GET", path)
            else:
                connection.request("PATCH", path, json.dumps(patch), {"Authorization": f"Basic {self.login}"})
            response = connection.getresponse()
            if response.status != http.HTTPStatus.OK:
                raise OSError(f"HTTP {response.status} {response.reason}")
            answer: Json = json.load(response)
        except http.client.HTTPException as error:
            raise OSError(repr(error)) from None
        finally:
            connection.close()
        return answer

    def configure(self, patch: Json) -> None:
        wait_for(f"{self.url} to accept a change", 20, lambda: self.ask("/config", patch))

    def status(self) -> Json:
        return self.ask("/patroni")

    def is_primary(self) -> bool:
        status = self.status()
        return status["role"] in ("primary", "master") and status["state"] == "running"

    def has_replayed(self, position: int) -> bool:
        status = self.status()
        # A paused Patroni would give up its leader lock instead of promoting.
        is_ready = status["role"] == "standby_leader" and not status.get("pause")
        return is_ready and (status.get("xlog", {}).get("replayed_location") or 0) >= position

    def members(self, *roles: str) -> list[Patroni]:
        listed = self.ask("/cluster")["members"]
        return [Patroni(one["api_url"].removesuffix("/patroni"), self.local) for one in listed if not roles or one["role"] in roles]


class Site:
    def __init__(self, request: Json) -> None:
        self.request = request
        self.local = yaml.safe_load(Path(request["local_configuration"]).read_text())
        self.data = Path(self.local["postgresql"]["data_dir"])
        self.own = Patroni(request["own"], self.local)

    def run(self, program: str, *arguments: str) -> str:
        path = Path(self.request["programs"], (self.data / "PG_VERSION").read_text().strip(), "bin", program)
        environment = os.environ | {"LC_ALL": "C", "PGOPTIONS": "--search_path=pg_catalog --role=none --statement_timeout=0"}
        return subprocess.run([str(path), *arguments], env=environment, capture_output=True, text=True, check=False).stdout

    def announce(self) -> None:
        """Takes a lock until the program ends. site_state.sh reports it, so that the next apply waits for the end."""
        # A program that hangs must not prevent a forced promotion, so the lock excludes nobody.
        with contextlib.suppress(Failure, OSError):
            file = os.open(self.data / "PG_VERSION", os.O_RDONLY)

            def lock() -> bool:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                return True

            wait_for("the lock", 2, lock)

    def shutdown_position(self) -> int | None:
        """The first byte after the start of the shutdown checkpoint, which is the last record of a clean stop."""
        control = self.run("pg_controldata", str(self.data))
        found = re.search(r"cluster state: +shut down\n.*Latest checkpoint location: +(\w+)/(\w+)\n", control, re.DOTALL)
        return (int(found[1], 16) << 32) + int(found[2], 16) + 1 if found else None

    def promote_leader(self, leader: Patroni) -> None:
        # Later than any promotion that is known, whatever the clocks say.
        moment = max(int(time.time()), self.request["last_promotion"] + 1)
        leader.configure({STANDBY: None, RECORD: {"promoted_at": moment, "switching": None, "final_position": None, "tried_at": None}})
        wait_for("the promotion", self.request["patience"], leader.is_primary)

    def catch_up(self) -> None:
        """Does the slow parts of a switch while clients still write."""
        target = Patroni(self.request["target"], self.local)
        # A real change shows that the standby site accepts the password, and that its etcd has a quorum.
        target.configure({RECORD: {"tried_at": int(time.time())}})
        if target.ask("/config").get(STANDBY, {}).get("recovery_min_apply_delay"):
            target.configure({STANDBY: {"recovery_min_apply_delay": None}})
        self.run("psql", "-XAtqw", "-d", "postgres", "-c", "CHECKPOINT")
        position = self.own.status()["xlog"]["location"]
        wait_for("the standby site to catch up", self.request["patience"], lambda: target.has_replayed(position))
        # The next primary can archive only the segments that it still has.
        waiting = list((self.data / "pg_wal/archive_status").glob("*.ready"))
        wait_for("WAL archiving to catch up", self.request["patience"], lambda: not any(path.exists() for path in waiting))

    def switch(self) -> None:
        target = Patroni(self.request["target"], self.local)
        if not self.own.is_primary():
            raise Failure("this member is no longer the primary")
        target.connect_ahead(3)
        try:
            self.own.configure({"pause": True, RECORD: {"switching": True}})
            wait_for("Patroni to pause", 10, lambda: self.own.status().get("pause"))
            position = self.stop()
            wait_for("the standby site to replay all WAL", SECONDS_TO_REPLAY, lambda: target.has_replayed(position))
        except Failure as failure:
            self.own.configure({"pause": None, RECORD: {"switching": None}})
            with contextlib.suppress(Failure):
                wait_for("PostgreSQL to start", SECONDS_TO_STOP, self.own.is_primary)
            raise Failure(f"{failure}. The switch was undone, and this site stays the primary") from None
        # From here on, this site promotes no member.
        self.own.configure({STANDBY: self.request["follow"], RECORD: {"final_position": position}})
        self.promote_leader(target)
        wait_for("PostgreSQL to exit", self.request["patience"], lambda: not (self.data / "postmaster.pid").exists())
        self.own.configure({"pause": None, RECORD: None})

    def stop(self) -> int:
        # Without this file, Patroni 4.0 restarts a stopped leader as a primary, despite standby_cluster.
        (self.data / "standby.signal").touch()
        self.run("pg_ctl", "stop", "--no-wait", "--mode=fast", "-D", str(self.data))
        directory = os.open(self.data, os.O_RDONLY)
        os.fsync(directory)
        os.close(directory)
        return wait_for("PostgreSQL to stop", SECONDS_TO_STOP, self.shutdown_position)

    def promote(self) -> None:
        leader = wait_for("a standby leader", self.request["patience"], lambda: self.own.members("standby_leader"))[0]
        wait_for("the replay of all WAL", self.request["patience"], lambda: leader.has_replayed(self.request["position"]))
        self.promote_leader(leader)

    def resume(self) -> None:
        self.own.configure(self.request["patch"])
        wait_for("Patroni to resume", self.request["patience"], lambda: self.own.members("leader", "standby_leader")
                 and not any(member.status().get("pause") for member in self.own.members()))


def main(request: Json) -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    site = Site(request)
    if request["verb"] != "catch_up":
        site.announce()
    try:
        {"catch_up": site.catch_up, "switch": site.switch, "promote": site.promote, "resume": site.resume}[request["verb"]]()
    except (Failure, OSError) as failure:
        sys.exit(str(failure))
