"""Stops PostgreSQL on a leader whose Patroni no longer renews the leader lock, before the lock expires.

This is a runit service in the member's container. It takes the place of a watchdog device: Patroni writes to a file
after each renewal of its lock, and writes `V` when it no longer needs to be watched. An overloaded Patroni can be late
with that write although it still holds the lock, so the fence also asks etcd how long the lock lasts.

The fence is idle while etcd has never listed another member, because no member could be promoted.

With the argument `check`, the program only prints whether the fence works.

The oldest Spilo images have Python 3.6, which is why some annotations are in quotes.
"""

import base64
import contextlib
import fcntl
import http.client
import importlib
import json
import os
import pwd
import signal
import ssl
import sys
import threading
import time
from typing import Any, NamedTuple, Optional

DEVICE = "/run/postgresql/fence"
PATRONI_CONFIGURATION = os.environ.get("PGHOME", "") + "/postgres.yml"
DATA = os.environ.get("PGDATA", "")
# In seconds. PostgreSQL is stopped this long before the leader lock expires.
MARGIN = 3
# How much of that margin PostgreSQL has to send its last WAL.
LAST_WAL = 1
TICK = 0.25
# Patroni's default for each setting, and the smallest value that it uses.
DEFAULT_TTL, MINIMUM_TTL = 30, 20
DEFAULT_RETRY_TIMEOUT, MINIMUM_RETRY_TIMEOUT = 10, 3
# No timing makes the fence ask etcd sooner than this after Patroni's last signal.
QUIET = 6


class Postmaster(NamedTuple):
    pid: int
    # In clock ticks since the boot. It distinguishes processes that have had the same ID.
    started: str


def process_fields(pid: int) -> "list[str]":
    """The fields of /proc/PID/stat that follow the program's name; empty if the process has ended."""
    try:
        with open(f"/proc/{pid}/stat", errors="replace") as file:
            return file.read().rpartition(")")[2].split()
    except OSError:
        return []


def server_processes() -> "list[int]":
    """The processes of the PostgreSQL server in DATA, including those that have outlived their postmaster."""
    found = []
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if os.path.samefile(f"/proc/{name}/cwd", DATA) and os.readlink(f"/proc/{name}/exe").endswith("/postgres"):
                found.append(int(name))
    return found


def server_pid() -> int:
    """The ID in postmaster.pid, which is negative in single-user mode; 0 if there is none."""
    try:
        with open(f"{DATA}/postmaster.pid", "rb") as file:
            return int(file.readline())
    except (OSError, ValueError):
        return 0


def postmaster() -> Optional[Postmaster]:
    pid = server_pid()
    fields = process_fields(pid)
    return Postmaster(pid, fields[19]) if fields else None


def dynamic_configuration() -> "dict[str, Any]":
    """Patroni's copy of the cluster's configuration. It is missing while the data directory is being replaced."""
    try:
        with open(f"{DATA}/patroni.dynamic.json") as file:
            settings = json.load(file)
    except (OSError, ValueError):
        return {}
    return settings if isinstance(settings, dict) else {}


def setting(name: str, default: int, minimum: int) -> int:
    try:
        return max(int(dynamic_configuration().get(name, default)), minimum)
    except (TypeError, ValueError):
        return default


def timeout() -> float:
    """How long PostgreSQL may run after Patroni's last signal.

    Between the renewal and the signal, Patroni writes its status to etcd. If the leader is cut off at that moment, the
    write hangs for a third of retry_timeout, and the lock is that much older than the signal.
    """
    ttl = setting("ttl", DEFAULT_TTL, MINIMUM_TTL)
    # Patroni lowers a retry_timeout that does not fit twice into ttl.
    retry_timeout = min(setting("retry_timeout", DEFAULT_RETRY_TIMEOUT, MINIMUM_RETRY_TIMEOUT), (ttl - 1) // 2)
    return ttl - retry_timeout / 3 - MARGIN


def exemption(watched: Optional[Postmaster]) -> Optional[str]:
    """Why PostgreSQL may keep running although Patroni has neither renewed its lock nor disarmed the fence.

    A Patroni that was killed and restarted does not disarm what its predecessor armed.
    """
    if dynamic_configuration().get("pause"):
        return "the cluster is paused"
    if server_pid() < 0:
        return "PostgreSQL is running crash recovery in single-user mode"
    if not server_processes():
        return "PostgreSQL is not running"
    # A standby that was already running at the last renewal is being promoted. A demotion restarts PostgreSQL.
    if postmaster() != watched and os.path.exists(f"{DATA}/standby.signal"):
        return "PostgreSQL is no longer a primary"
    return None


def stop_server() -> None:
    """Ends all sessions, lets the replicas receive the last commits, and then forces an immediate shutdown.

    The second signal goes to each process, in case the postmaster hangs.
    """
    processes = server_processes()
    first = server_pid()
    if first in processes:
        send(signal.SIGINT, first)
        time.sleep(LAST_WAL)
    for pid in processes:
        send(signal.SIGQUIT, pid)


def send(number: int, pid: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, number)


class Etcd:
    """One etcd member's JSON gateway, with the credentials of Patroni's `etcd3` section."""

    def __init__(self, host: str, settings: "dict[str, Any]") -> None:
        scheme, _, address = host.rpartition("://")
        if (scheme or settings.get("protocol")) == "https":
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            if settings.get("cacert"):
                context.load_verify_locations(settings["cacert"])
            else:
                context.load_default_certs()
            if settings.get("cert"):
                context.load_cert_chain(settings["cert"], settings.get("key"))
            self.connection: http.client.HTTPConnection = http.client.HTTPSConnection(address, timeout=10, context=context)
        else:
            self.connection = http.client.HTTPConnection(address, timeout=10)
        self.headers: "dict[str, str]" = {}
        if settings.get("username"):
            login = self.ask("auth/authenticate", name=settings["username"], password=settings.get("password"))
            self.headers["Authorization"] = login["token"]

    def ask(self, path: str, **fields: Any) -> Any:
        self.connection.request("POST", f"/v3/{path}", json.dumps(fields), self.headers)
        return json.loads(self.connection.getresponse().read(1 << 20))


def encoded_key(settings: "dict[str, Any]", name: str) -> str:
    """One of the cluster's keys, as etcd's gateway expects it."""
    scope = settings.get("scope") or settings["postgresql"]["scope"]
    parts = filter(None, f"{settings.get('namespace', 'service')}/{scope}".split("/"))
    return base64.b64encode("/".join(["", *parts, name]).encode()).decode()


class EtcdQuestion:
    """A repeated question to every etcd member. It only reads, and never blocks its caller."""

    interval = 2

    def __init__(self) -> None:
        self.yaml = importlib.import_module("yaml")
        self.asked = 0.0
        self.requests: "dict[str, threading.Thread]" = {}

    def refresh(self, now: float) -> None:
        """Asks each etcd member that has no request in progress. Without an answer, nothing changes."""
        if now - self.asked < self.interval:
            return
        self.asked = now
        with contextlib.suppress(Exception):
            with open(PATRONI_CONFIGURATION) as file:
                settings = self.yaml.load(file, getattr(self.yaml, "CSafeLoader", self.yaml.SafeLoader))
            hosts = settings["etcd3"].get("hosts") or settings["etcd3"]["host"]
            for host in hosts.split(",") if isinstance(hosts, str) else hosts:
                if host not in self.requests or not self.requests[host].is_alive():
                    self.requests[host] = threading.Thread(target=self.ask, args=(host.strip(), settings, now), daemon=True)
                    self.requests[host].start()

    def ask(self, host: str, settings: "dict[str, Any]", now: float) -> None:
        with contextlib.suppress(Exception):
            etcd = Etcd(host, settings["etcd3"])
            with contextlib.closing(etcd.connection):
                self.read(etcd, settings, now)

    def read(self, etcd: Etcd, settings: "dict[str, Any]", now: float) -> None:
        raise NotImplementedError


class LeaderLock(EtcdQuestion):
    """Until when etcd has confirmed that this member holds the leader lock."""

    held_until = 0.0

    def read(self, etcd: Etcd, settings: "dict[str, Any]", now: float) -> None:
        leader = etcd.ask("kv/range", key=encoded_key(settings, "leader"))["kvs"][0]
        if base64.b64decode(leader["value"]).decode() == str(settings.get("name") or settings["postgresql"]["name"]):
            # Counting from before the request can only make the result too early.
            self.held_until = max(self.held_until, now + int(etcd.ask("lease/timetolive", ID=leader["lease"])["TTL"]))


class OtherMembers(EtcdQuestion):
    """Whether etcd has ever listed another member.

    A file beside the data directory remembers that, because a member that is down loses its key and can still return.
    """

    interval = 5

    def __init__(self) -> None:
        super().__init__()
        self.record = os.path.dirname(DATA) + "/fence-active"
        self.were_seen = os.path.exists(self.record)
        self.was_answered = False

    def are_ruled_out(self) -> bool:
        return self.was_answered and not self.were_seen

    def read(self, etcd: Etcd, settings: "dict[str, Any]", now: float) -> None:
        # `0` is the character after `/`.
        answer = etcd.ask("kv/range", key=encoded_key(settings, "members/"), range_end=encoded_key(settings, "members0"), keys_only=True)
        own = encoded_key(settings, f"members/{settings.get('name') or settings['postgresql']['name']}")
        keys = {entry["key"] for entry in answer["kvs"]}
        if keys != {own}:
            self.were_seen = True
            os.close(os.open(self.record, os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW, 0o600))
        self.was_answered = True


class Fence:
    def __init__(self) -> None:
        self.device = os.open(DEVICE, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
        # The lock shows `check` that this process is running.
        fcntl.flock(self.device, fcntl.LOCK_EX)
        # What is in the file may be from before a restart of the container.
        os.ftruncate(self.device, 0)
        # When Patroni last renewed its lock; `None` while the fence is disarmed.
        self.renewed: Optional[float] = None
        self.watched: Optional[Postmaster] = None
        self.lock = LeaderLock()
        self.others = OtherMembers()

    def last_signal(self) -> bytes:
        """The last byte that Patroni has written since the previous call. Patroni neither appends nor truncates."""
        size = os.fstat(self.device).st_size
        if not size:
            return b""
        last = os.pread(self.device, 1, size - 1)
        os.ftruncate(self.device, 0)
        return last

    def tick(self, now: float) -> None:
        last = self.last_signal()
        if last:
            self.renewed, self.watched = (None if last == b"V" else now), postmaster()
        if not self.others.were_seen:
            self.others.refresh(now)
        # An idle fence stays armed, so that it acts as soon as another member appears.
        if self.renewed is None or now - self.renewed < QUIET or self.others.are_ruled_out():
            return
        limit = timeout()
        if now - self.renewed >= limit / 2:
            self.lock.refresh(now)
        if now < max(self.renewed + limit, self.lock.held_until - MARGIN):
            return
        message = f"fence: Patroni has not renewed the leader lock for {now - self.renewed:.0f} s"
        self.renewed = None
        reason = exemption(self.watched)
        if reason is None:
            # Before the message, because writing to the container's log can block.
            stop_server()
        print(f"{message}, but {reason}" if reason else f"{message}, so PostgreSQL was stopped", flush=True)


def is_open_in_patroni() -> bool:
    """Whether a process has the device open only for writing. A link in /proc has the mode of its descriptor."""
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            for number in os.listdir(f"/proc/{name}/fd"):
                with contextlib.suppress(OSError):
                    link = f"/proc/{name}/fd/{number}"
                    if os.readlink(link) == os.path.realpath(DEVICE) and not os.lstat(link).st_mode & 0o400:
                        return True
    return False


def state() -> str:
    try:
        with open(DEVICE, "rb") as device:
            fcntl.flock(device, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return "armed" if is_open_in_patroni() else "disarmed"
    except FileNotFoundError:
        pass
    return "stopped"


def main() -> None:
    if os.getuid() == 0:
        user = pwd.getpwnam("postgres")
        os.setgroups([])
        os.setgid(user.pw_gid)
        os.setuid(user.pw_uid)
    if sys.argv[1:] == ["check"]:
        print(state())
        return
    fence = Fence()
    while True:
        fence.tick(time.monotonic())
        time.sleep(TICK)


if __name__ == "__main__":
    main()
