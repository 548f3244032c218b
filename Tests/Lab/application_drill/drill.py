"""The stages of the application drill."""

import contextlib
import json
import re
import shlex
import subprocess
import time

from fault_drill.cluster import LAB, WORK, Cluster, Failure, run, wait_for
from fault_drill.manifest import ROLLING_UPDATE

from . import network
from .applications import ALL

DNS_NAME = "db.shop.example"
# Every client lists this server first.
FIRST, FIRST_ADDRESS = "node-1", "172.30.0.11"


class Drill:
    def __init__(self):
        self.cluster = Cluster()
        # The words that run a command with the sysctls that `connect` prints.
        self.container = []

    def matriarch(self, *words):
        return run(self.cluster.program, *words)

    def direct(self, *options):
        return self.matriarch("connect", "lists.yaml", "--direct", "--format", "libpq", "--show-password", *options).strip()

    def sysctls(self, application):
        return json.loads(self.matriarch("connect", "--for", application.name, "--format", "json"))["sysctls"]

    def prepare(self, reuses_cluster):
        if not reuses_cluster:
            self.cluster.create(False, "--dns-name", DNS_NAME, "--firewall", network.ADDRESS)
        (WORK / "lists.yaml").write_text(re.sub(r"(?m)^dnsName.*\n", "", self.cluster.manifest.read_text()))
        records = [line.split() for line in self.matriarch("connect", "--format", "dns").splitlines()]
        with open("/etc/hosts") as hosts:
            (WORK / "hosts").write_text(hosts.read() + "".join(f"{record[-1]} {DNS_NAME}\n" for record in records))
        # as-user has given this process a mount namespace of its own.
        run("mount", "--bind", WORK / "hosts", "/etc/hosts")

    def migrate(self):
        print("== migrations")
        for application in ALL:
            for role in ("migrator", "app"):
                application.configure(self.cluster.program, role)
            application.migrate()

    def await_rows(self, moment, seconds=120):
        if not wait_for(lambda: all(application.first_row_after(moment) for application in ALL), seconds):
            raise Failure("these applications do not write: " + "; ".join(
                f"{application.name} {application.errors[-5:]}" for application in ALL if not application.first_row_after(moment)))

    @contextlib.contextmanager
    def writing(self):
        """Starts the applications, so that each is connected to the first server, and finally checks their rows."""
        try:
            for application in ALL:
                application.errors.clear()
                application.start(self.container if self.sysctls(application) else [])
            self.await_rows(time.monotonic())
            yield
            self.await_rows(time.monotonic())
        finally:
            for application in ALL:
                application.stop()
        for application in ALL:
            stored = set(run("psql", self.direct(), "-XAtc", f"SELECT name FROM {application.table}").split())
            if lost := [key for _, key in application.rows if key not in stored]:
                raise Failure(f"{application.name} lost {len(lost)} confirmed rows")

    def without_errors(self, title, action):
        print(f"== {title}")
        with self.writing():
            action()
        if failed := [f"{application.name}: {application.errors[:3]}" for application in ALL if application.errors]:
            raise Failure(f"transactions failed during {title}: " + "; ".join(failed))

    def dump(self):
        """The host's pg_dump may be older than the server, so a member's is used."""
        self.cluster.problems()
        member = next(member for member in self.cluster.members if member["node"] != FIRST)
        inside = f"docker exec -i shop-{member['name']}-1"
        with (WORK / "shop-ca.crt").open() as certificate:
            subprocess.run([LAB / "lab", "ssh", member["node"], f"{inside} sh -c 'cat >/tmp/ca.crt'"], stdin=certificate, check=True)
        command = f"{inside} pg_dump -t '*_visits' {shlex.quote(self.direct() + ' sslrootcert=/tmp/ca.crt')}"
        for _ in range(4):
            if "COPY public.jdbc_visits" not in run(LAB / "lab", "ssh", member["node"], command):
                raise Failure("the dump lacks a table")

    def switch_over_beside_long_query(self):
        pooled = self.matriarch("connect", "lists.yaml", "--format", "libpq", "--show-password").strip()
        running = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND usename = user"
        with subprocess.Popen(["psql", pooled, "-Xc", "SELECT pg_sleep(600)"], stderr=subprocess.DEVNULL) as query:
            try:
                if not wait_for(lambda: run("psql", self.direct(), "-XAtc", running) != "0\n", 60):
                    raise Failure("the long query did not start")
                self.matriarch("switchover", "--yes")
                if not wait_for(lambda: query.poll() is not None, 60):
                    raise Failure("the long query outlived the switchover")
            finally:
                query.kill()

    def await_health(self):
        if not wait_for(lambda: not self.cluster.problems(), 300, interval=2):
            raise Failure(f"the cluster did not heal: {self.cluster.problems()}")
        # After a leader change, Patroni chooses the synchronous standby in one of its next cycles.
        if not wait_for(self.has_synchronous_standby, 60):
            raise Failure("Patroni chose no synchronous standby")

    def has_synchronous_standby(self):
        return not self.cluster.problems() and bool(self.cluster.standbys())

    def cut_power(self, of_leader):
        print(f"== a power cut of {'the leader' if of_leader else 'a replica'}")
        self.await_health()
        # Only the synchronous standby can be promoted, so it may take two switchovers to reach the first server.
        for _ in range(4):
            if (self.cluster.victim(None)["node"] == FIRST) == of_leader:
                break
            self.matriarch("switchover", "--yes")
            self.await_health()
        else:
            raise Failure(f"no switchover gave {FIRST} the role that this stage needs")
        with self.writing():
            with network.pinned_neighbor(FIRST_ADDRESS, []), network.pinned_neighbor(FIRST_ADDRESS, self.container):
                self.cluster.fault("kill", FIRST)
                dead = time.monotonic()
                self.await_rows(dead, seconds=180)
            for application in ALL:
                last = max(confirmed for confirmed, _ in application.rows if confirmed <= dead)
                print(f"measured: {application.name} wrote again after {application.first_row_after(dead) - last:.0f} s")
            self.cluster.fault("start", FIRST)
            self.await_health()

    def run(self, stages, reuses_cluster):
        actions = {
            "dump": lambda: self.without_errors("a dump", self.dump),
            "long-query": lambda: self.without_errors("a switchover beside a long query", self.switch_over_beside_long_query),
            "update": lambda: self.without_errors("a rolling update", lambda: self.cluster.change(ROLLING_UPDATE)),
            "replica": lambda: self.cut_power(of_leader=False),
            "leader": lambda: self.cut_power(of_leader=True),
        }
        self.prepare(reuses_cluster)
        self.migrate()
        with network.namespace(FIRST_ADDRESS, {one for application in ALL for one in self.sysctls(application)}) as self.container:
            for stage in stages:
                actions[stage]()
        print(f"All passed, with {sum(len(application.rows) for application in ALL):,} confirmed rows.")
