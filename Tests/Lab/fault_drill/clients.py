"""Clients that behave like an application: blocking psycopg calls, on a connection that is kept until it fails."""

import contextlib
import dataclasses
import itertools
import json
import threading
import time

import psycopg2
from psycopg2.extensions import parse_dsn

from .judge import Row

INTERVAL, RETRY_INTERVAL = 0.2, 0.5
ORIGIN = "host(inet_server_addr()), left(pg_walfile_name(pg_current_wal_lsn()), 8)"
INSERT = f"INSERT INTO fault_drill VALUES (%s) RETURNING {ORIGIN}"
LOCK = "SELECT value FROM fault_drill_counter FOR UPDATE"
UPDATE = f"UPDATE fault_drill_counter SET value = %s RETURNING {ORIGIN}"


def connect(settings):
    connection = psycopg2.connect(**settings)
    connection.autocommit = True
    return connection


class Client(threading.Thread):
    """Writes through one HAProxy or pooler, and appends each confirmed row to the record."""

    def __init__(self, name, settings, record, member_at):
        # A call that never returns must not keep the drill from exiting.
        super().__init__(name=name, daemon=True)
        self.settings, self.record, self.member_at = settings, record, member_at
        self.numbers = itertools.count(1)
        self.must_reconnect = self.must_stop = False
        self.last_row = self.last_error = None

    def run(self):
        while not self.must_stop:
            self.must_reconnect = False
            try:
                with contextlib.closing(connect(self.settings)) as connection:
                    while not self.must_stop and not self.must_reconnect:
                        self.write(connection.cursor())
                        time.sleep(INTERVAL)
            except psycopg2.Error as error:
                self.last_error = " ".join(str(error).split())
                time.sleep(RETRY_INTERVAL)

    @property
    def server(self):
        """The server of this client's proxy. The lab's names and addresses both end in the server's number."""
        return f"node-{self.settings['host'][-1]}"

    def write(self, cursor):
        key, sent = f"{self.name} {next(self.numbers)}", time.time()
        cursor.execute(INSERT, (key,))
        self.confirm(key, sent, *cursor.fetchone())

    def confirm(self, key, sent, address, timeline):
        self.last_row, self.last_error = Row(key, sent, time.time(), self.member_at(address), int(timeline, 16)), None
        self.record.append(self.last_row)


class CounterClient(Client):
    """Adds 1 to the shared row, in a transaction of several statements. The key of its rows is the new value."""

    commits_sent = 0

    def write(self, cursor):
        sent = time.time()
        cursor.execute("BEGIN")
        cursor.execute(LOCK)
        value = cursor.fetchone()[0] + 1
        cursor.execute(UPDATE, (value,))
        origin = cursor.fetchone()
        self.commits_sent += 1
        cursor.execute("COMMIT")
        self.confirm(str(value), sent, *origin)


class Clients:
    """Two clients for each HAProxy and each pooler, and their common record.

    One of the two keeps its connection for as long as it can. The other reconnects after each apply, so that both the
    old and the new HAProxy process have sessions after a reload. A third client of each proxy updates one shared row.
    """

    def __init__(self, cluster):
        self.record, self.updates, self.kept, self.renewed, self.counters = [], [], [], [], []
        self.routes = {route: parse_dsn(cluster.connection_string(route)) for route in ("haproxy", "pooler")}
        self.owner = parse_dsn(cluster.connection_string("haproxy", "migrator"))
        for route, settings in self.routes.items():
            for host in settings["host"].split(","):
                for kind, group in (("kept", self.kept), ("renewed", self.renewed)):
                    group.append(Client(f"{route}/{host}/{kind}", {**settings, "host": host}, self.record, cluster.member_at))
                self.counters.append(CounterClient(f"{route}/{host}/counter", {**settings, "host": host}, self.updates, cluster.member_at))
        self.all = self.kept + self.renewed

    def on_leader(self):
        return contextlib.closing(connect({**self.owner, "target_session_attrs": "read-write"}))

    def start(self):
        with self.on_leader() as connection:
            connection.cursor().execute("DROP TABLE IF EXISTS fault_drill, fault_drill_counter;"
                                        " CREATE TABLE fault_drill (key text PRIMARY KEY);"
                                        " CREATE TABLE fault_drill_counter (id int PRIMARY KEY, value bigint);"
                                        " INSERT INTO fault_drill_counter VALUES (1, 0)")
        for client in self.all + self.counters:
            client.start()

    def stop(self):
        for client in self.all + self.counters:
            client.must_stop = True

    def renew(self):
        for client in self.renewed:
            client.must_reconnect = True

    def lock_shared_row(self, server):
        """A connection through the server's pooler, whose open transaction has locked the shared row."""
        settings = next(client.settings for client in self.counters if client.server == server and client.name.startswith("pooler/"))
        connection = connect(settings)
        connection.cursor().execute("BEGIN")
        connection.cursor().execute(LOCK)
        return connection

    def stalled(self, since, clients=None):
        """The clients that have no confirmation for a row that they sent after that time."""
        return [client for client in clients or self.all if not client.last_row or client.last_row.sent < since]

    def stored(self, query):
        """The values in a query's only column, or `None` if the leader cannot be read."""
        try:
            with self.on_leader() as connection:
                cursor = connection.cursor()
                cursor.execute(query)
                return {value for value, in cursor}
        except psycopg2.Error as error:
            print(f"Reading the rows failed: {error}")
            return None

    def stored_keys(self):
        return self.stored("SELECT key FROM fault_drill")

    def stored_counter(self):
        return max(self.stored("SELECT value FROM fault_drill_counter") or [None])

    def save(self, path):
        path.write_text("".join(json.dumps(dataclasses.asdict(row)) + "\n" for row in list(self.record)))
