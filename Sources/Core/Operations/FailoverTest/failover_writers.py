"""Writes rows through each path to the leader until a file appears, and then prints what the clients saw as JSON.

This runs in the container of a replica. The oldest Spilo images have Python 3.6, so some annotations are in quotes.
"""

import contextlib
import json
import os
import select
import threading
import time
from typing import Any, NamedTuple, Optional

import psycopg2  # type: ignore[import-untyped]
import psycopg2.extensions  # type: ignore[import-untyped]

# In seconds. A frozen server never answers, so a client gives up after TIMEOUT and connects again.
TIMEOUT = 3
INTERVAL = 0.2


class Commit(NamedTuple):
    number: int
    sent: float
    confirmed: float
    # When the confirming PostgreSQL started, which identifies it.
    server: str


def wait_for(connection: Any) -> None:
    deadline = time.monotonic() + TIMEOUT
    while True:
        state = connection.poll()
        if state == psycopg2.extensions.POLL_OK:
            return
        reads, writes = ([connection], []) if state == psycopg2.extensions.POLL_READ else ([], [connection])
        if not any(select.select(reads, writes, [], max(0, deadline - time.monotonic()))):
            raise TimeoutError(f"no answer within {TIMEOUT} s")


class Writer:
    def __init__(self, path: int, request: "dict[str, Any]") -> None:
        self.path, self.table = path, request["table"]
        self.login = {**request["paths"][path], **request["login"], "application_name": "matriarch"}
        self.connection: Any = None
        self.commits: "list[Commit]" = []
        # Why the latest attempt failed.
        self.error: Optional[str] = None

    def query(self, sql: str, *values: int) -> "Optional[list[tuple[Any, ...]]]":
        """The rows of a statement in a transaction of its own; `None` if it was not confirmed."""
        try:
            if self.connection is None:
                self.connection = psycopg2.connect(async_=True, **self.login)
                wait_for(self.connection)
            cursor = self.connection.cursor()
            cursor.execute(sql, values or None)
            wait_for(self.connection)
            return list(cursor.fetchall())
        except (psycopg2.Error, OSError) as error:
            self.error = " ".join(str(error).split())[:300]
            if self.connection is not None:
                self.connection.close()
            self.connection = None
            return None

    def run(self, stop: threading.Event) -> None:
        number = 0
        while not stop.wait(INTERVAL):
            number += 1
            sent = time.monotonic()
            rows = self.query(f"INSERT INTO {self.table} VALUES (%s, %s) RETURNING server::text", self.path, number)
            if rows:
                self.commits.append(Commit(number, sent, time.monotonic(), rows[0][0]))
                self.error = None
            elif self.error and "authentication failed" in self.error and "cached error" not in self.error:
                # The test was interrupted, and its password has expired or was replaced. PgBouncer's cached error is
                # about another client's login, such as that of an interrupted test's writer.
                return

    def summary(self) -> "dict[str, Any]":
        times = [commit.confirmed for commit in self.commits]
        return {
            "confirmed": len(times),
            "pause": max((times[index] - times[index - 1] for index in range(1, len(times))), default=0),
            "hasResumed": len({commit.server for commit in self.commits}) > 1,
            "error": self.error,
        }


def late_commits(commits: "list[Commit]") -> int:
    """How many writes were sent after the takeover, and confirmed by another server than the one that took over.
    A restarted old leader has another start time, so the new leader is the only server that can be identified."""
    servers = sorted(commits, key=lambda commit: commit.confirmed)
    takeover = next((commit for commit in servers if commit.server != servers[0].server), None)
    return sum(commit.server != takeover.server and commit.sent > takeover.confirmed for commit in commits) if takeover else 0


def lost_rows(writers: "list[Writer]") -> Optional[int]:
    """How many confirmed rows the leader lacks; `None` if no path leads to it."""
    confirmed = {(writer.path, commit.number) for writer in writers for commit in writer.commits}
    for writer in writers:
        rows = None if writer.error else writer.query(f"SELECT path, number FROM {writer.table}")
        if rows is not None:
            return len(confirmed - set(rows))
    return None


def main(request: "dict[str, Any]") -> None:
    writers = [Writer(path, request) for path in range(len(request["paths"]))]
    stop = threading.Event()
    threads = [threading.Thread(target=writer.run, args=(stop,)) for writer in writers]
    for thread in threads:
        thread.start()
    deadline = time.monotonic() + request["seconds"]
    while time.monotonic() < deadline and not os.path.exists(request["stopFile"]) and any(thread.is_alive() for thread in threads):
        time.sleep(INTERVAL)
    stop.set()
    for thread in threads:
        thread.join()
    with contextlib.suppress(OSError):
        os.remove(request["stopFile"])
    paths = [writer.summary() for writer in writers]
    late = late_commits([commit for writer in writers for commit in writer.commits])
    print(json.dumps({"paths": paths, "late": late, "lost": lost_rows(writers)}))
