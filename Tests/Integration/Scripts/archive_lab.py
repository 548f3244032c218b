"""An S3 store, and members that archive there, for test_archive.py: all in one temporary folder."""

import compileall
import contextlib
import datetime
import hashlib
import io
import json
import os
import pathlib
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
import unittest

from test_database import OWNER, programs
from timeouts import FACTOR

PROJECT = pathlib.Path(__file__).parents[3]
PROGRAM = PROJECT / "Sources/Core/Parts/Backups/Program"
LOOK_ALIKE = PROJECT / "Tests/Lab/images/spilo"
# A real WAL-G, which tries for minutes what it cannot read.
REAL = os.environ.get("MATRIARCH_WALG")
PATIENCE = (1200 if REAL else 600) * FACTOR
sys.path.append(str(LOOK_ALIKE))
import walg_codec  # noqa: E402

SECRETS = {"AWS_SECRET_ACCESS_KEY": "s3cret-of-the-store", "ENCRYPTION_KEY": "s3cret-of-backups"}


def free_port():
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return found.getsockname()[1]


def wait_for(what, probe):
    """Calls `probe` until it returns a true value, and returns that value.

    The limit only ends a test that would hang: a busy machine can be many times slower.
    """
    end = time.monotonic() + PATIENCE
    while not (found := probe()):
        if time.monotonic() > end:
            raise RuntimeError(f"timed out waiting until {what}")
        time.sleep(0.1)
    return found


class Store:
    """A server that checks signatures and keeps objects as files."""

    def __init__(self, folder):
        python = PROJECT / ".build/tools/nanio/bin/python"
        assert python.exists(), "nanio is missing; `make test-deps` installs it"
        self.objects, self.port = folder / "store/bucket", free_port()
        self.objects.mkdir(parents=True)
        with open(folder / "store.log", "wb") as log:
            self.process = subprocess.Popen(
                [python, "-m", "nanio", "serve", "--host", "127.0.0.1", "--port", str(self.port),
                 "--data-dir", folder / "store", "--no-access-log"],
                env={"PATH": os.environ["PATH"], "NANIO_ACCESS_KEY": "matriarch",
                     "NANIO_SECRET_KEY": SECRETS["AWS_SECRET_ACCESS_KEY"]},
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        wait_for("the store listens", self.listens)

    def listens(self):
        with socket.socket() as one:
            return one.connect_ex(("127.0.0.1", self.port)) == 0

    def set_age(self, folder, seconds):
        """As if it had got all in there so long ago."""
        then = time.time() - seconds
        for file in folder.rglob("*"):
            os.utime(file, (then, then))
        # Without its notes it goes by the files.
        notes = self.objects / ".nanio-meta" / folder.relative_to(self.objects)
        shutil.rmtree(notes, ignore_errors=True)

    def stop(self):
        self.process.terminate()
        self.process.wait()


class SlowLine(socketserver.ThreadingTCPServer):
    """Leads to a store, and carries so many bytes a second.

    The file `meter` grows by each byte that was carried. A test can use its size as a clock that does
    not depend on the load of the machine.
    """
    daemon_threads = True

    def __init__(self, store, speed, meter=os.devnull):
        super().__init__(("127.0.0.1", 0), None)
        self.meter = open(meter, "ab", buffering=0)
        self.store, self.speed, self.free, self.turn = store, speed, 0, threading.Lock()
        self.port = self.server_address[1]
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, client_address):
        with socket.create_connection(("127.0.0.1", self.store.port)) as there:
            threading.Thread(target=self.answer, args=(there, request), daemon=True).start()
            while data := request.recv(16384):
                with self.turn:
                    now = time.monotonic()
                    self.free = ready = max(self.free, now) + len(data) / self.speed
                time.sleep(ready - now)
                there.sendall(data)
                self.meter.write(data)

    def answer(self, there, request):
        with contextlib.suppress(OSError):
            while data := there.recv(16384):
                request.sendall(data)
            request.shutdown(socket.SHUT_RDWR)

    def handle_error(self, request, client_address):
        """Whoever gave up is gone."""

    def stop(self):
        self.shutdown()
        self.server_close()
        self.meter.close()


class SecureLine(SlowLine):
    """Leads to a store by TLS, with a certificate that is its own authority."""

    def __init__(self, store, folder):
        self.authority, key = folder / "authority.pem", folder / "authority.key"
        subprocess.run(
            ["openssl", "req", "-x509", "-nodes", "-newkey", "rsa:2048", "-subj", "/CN=store", "-addext",
             "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", self.authority], check=True,
            capture_output=True)
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(self.authority, key)
        super().__init__(store, 1e12)

    def finish_request(self, request, client_address):
        with self.context.wrap_socket(request, server_side=True) as secure:
            super().finish_request(secure, client_address)


class Member:
    """The folder of a member: its data, and the program with its settings."""

    outputs, running = [], []

    def __init__(self, folder, name, port, **settings):
        self.folder, self.data = folder / name, folder / name / "data"
        (self.folder / "backups").mkdir(parents=True)
        (self.folder / "bin").mkdir()
        for file in ("archive", "restore"):
            copy = self.folder / "backups" / file
            # As in Backups.programs.
            parts = [PROGRAM / f"{file}.sh", *sorted(PROGRAM.glob(f"{file}_*.sh"))]
            copy.write_bytes(b"".join(part.read_bytes() for part in parts) + b'main "$@"\n' * (file == "archive"))
            copy.chmod(0o755)
        for module in PROGRAM.glob("*.py"):
            shutil.copy(module, self.folder / "backups")
        self.settings = {
            "WALG_S3_PREFIX": "s3://bucket/shop", "AWS_ENDPOINT": f"http://127.0.0.1:{port}",
            "AWS_REGION": "us-east-1", "AWS_ACCESS_KEY_ID": "matriarch",
            "AWS_S3_FORCE_PATH_STYLE": "true", "KEEP_DAYS": "14", **SECRETS}
        self.set(**settings)
        if OWNER:
            for path in (self.folder, *self.folder.rglob("*")):
                shutil.chown(path, **OWNER)

    def set(self, **settings):
        self.settings.update(settings)
        lines = [f"{name}='{value}'\n" for name, value in self.settings.items()]
        if "PREVIOUS_ENCRYPTION_KEYS" in self.settings:
            shutil.copy(PROGRAM / "keyring.sh", self.folder / "backups/wal-g")
            (self.folder / "backups/wal-g").chmod(0o755)
            lines.append("PATH=$here:$PATH\n")
        (self.folder / "backups/store.env").write_text("".join(lines), encoding="utf-8")

    def environment(self):
        return {"PATH": f"{self.folder}/bin:{self.folder.parent}/bin:/usr/bin:/bin",
                "PGDATA": str(self.data), "PGCTLTIMEOUT": str(PATIENCE)}

    def start(self, *words, shell="sh", folder=None, stdin=subprocess.DEVNULL, **environment):
        process = subprocess.Popen(
            [shell, self.folder / "backups/archive", *words], **OWNER, cwd=folder or self.folder,
            env={**self.environment(), **environment}, stdin=stdin,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        Member.running.append(process)
        return process

    def archive(self, *words, **more):
        """The exit status, the output, and the last line of the errors."""
        return finished(self.start(*words, **more))

    def answer(self, *words):
        status, output, error = self.archive(*words)
        if status:
            raise RuntimeError(error)
        return json.loads(output)

    def look_until(self, what, condition):
        """The first result of `look` that meets the condition."""
        return wait_for(what, lambda: state if condition(state := self.answer("look")) else None)

    def look_with_store(self):
        """The result of `look` on a leader, once the store has answered: `look` waits only 4 s for that."""
        return self.look_until("the store has answered", lambda state: state["store"])

    def run(self, program, *arguments):
        outcome = subprocess.run(
            [f"{programs()}/{program}", *arguments], **OWNER, env=self.environment(),
            cwd=self.folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, timeout=PATIENCE, check=False)
        if outcome.returncode:
            raise RuntimeError(outcome.stdout)
        return outcome.stdout.strip()

    def create(self):
        """Data like all others', with the same system identifier, and a server on it."""
        template = self.folder.parent / "template"
        if not any(template.iterdir()):
            self.run("initdb", "-D", template, "-U", "postgres", "-A", "trust", "-N", "-k",
                     "--wal-segsize=1")
        subprocess.run(["cp", "-a", template, self.data], **OWNER, check=True)
        with open(self.data / "postgresql.conf", "a", encoding="utf-8") as file:
            file.write("archive_mode = on\nfsync = off\nlisten_addresses = ''\nautovacuum = off\n"
                       "shared_buffers = 16MB\nmin_wal_size = 2MB\n"
                       # Patroni writes them so.
                       "recovery_target = ''\nrecovery_target_lsn = ''\nrecovery_target_time = ''\n"
                       "shared_preload_libraries = pg_stat_statements\n")
        self.archive_by_itself()
        self.run_server()

    def archive_by_itself(self):
        """Data that was copied names the program of the member that it comes from."""
        program = f"{self.folder}/backups/archive"
        with open(self.data / "postgresql.auto.conf", "a", encoding="utf-8") as file:
            file.write(f"archive_command = '{program} push \"%p\"'\n"
                       f"restore_command = '{program} fetch \"%f\" \"%p\"'\n")

    def program(self, name, script):
        """Takes the place of the program that all use."""
        program = self.folder / "bin" / name
        program.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        program.chmod(0o755)
        return program

    def refuse(self, command):
        """The store takes this command of WAL-G for a stranger's."""
        return self.program("wal-g", f"""[ $1 != {command} ] || export AWS_SECRET_ACCESS_KEY=other
            exec {self.folder.parent}/bin/wal-g "$@" """)

    def use_newer(self):
        """WAL-G 3.0.7 tells of each new try, and lists the versions that the bucket keeps. Later ones delete
        them all, unless they are told not to look."""
        self.program("wal-g", f"""
            echo 'INFO: 2030/01/01 00:00:00.000000 Retrying: RequestError: send request failed' >&2
            [ "$1 $S3_ENABLE_VERSIONING" != "delete " ] || exit 1
            [ "$1 $2" = "st ls" ] || exec {self.folder.parent}/bin/wal-g "$@"
            list=$({self.folder.parent}/bin/wal-g "$@") &&
                echo "$list" | sed 's/^obj.*/& 3HL4kqtJ LATEST/; s/^dir.*/&  /'""")

    def pass_time(self):
        """Each look at the clock finds it an hour later, and nobody sleeps."""
        looks = self.folder / "looks"
        self.program("sleep", "")
        self.program("date", f"""[ "$1" = +%s ] || exec /usr/bin/date "$@"
            echo >>{looks}; echo $(($(wc -l <{looks}) * 3600))""")

    def follow(self, leader):
        """A replica that streams from that one, and has a program of its own."""
        leader.run("pg_basebackup", "-h", leader.folder, "-U", "postgres", "-R", "-c", "fast", "-D",
                   self.data)
        self.archive_by_itself()
        self.run_server()
        while self.sql("select count(*) from pg_stat_wal_receiver where status = 'streaming'") == "0":
            time.sleep(0.1)

    def run_server(self):
        log = self.folder / "log"
        try:
            self.run("pg_ctl", "-D", self.data, "-l", log, "-w", "-o", f"-k {self.folder}", "start")
        except RuntimeError as error:
            raise RuntimeError(log.read_text(errors="replace")[-4000:]) from error

    def stop_server(self, mode="immediate"):
        self.run("pg_ctl", "-D", self.data, "-m", mode, "-w", "stop")

    def sql(self, *statements):
        arguments = [word for statement in statements for word in ("-c", statement)]
        return self.run("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", self.folder, "-U",
                        "postgres", "-d", "postgres", *arguments)

    def wait_until_archived(self):
        waiting = "select count(*) from pg_ls_archive_statusdir() where name ~ 'ready'"
        # After three failures the archiver sleeps for a minute. A reload wakes it, and adds no WAL.
        wait_for("the WAL has reached the store",
                 lambda: self.sql(waiting, "select pg_reload_conf()").split()[0] == "0")


def finished(process):
    output, errors = process.communicate(timeout=PATIENCE)
    Member.running.remove(process)
    Member.outputs.append(output + errors)
    return process.returncode, output, errors.strip().rpartition("\n")[2]


def end_background_jobs(folder):
    """`look` leaves a question to the store running, which would write into the folder while it is removed."""
    def end_all():
        found = False
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if f"\0PGDATA={folder}/".encode() in b"\0" + (process / "environ").read_bytes():
                    found = True
                    os.kill(int(process.name), signal.SIGKILL)
        return not found

    wait_for("the members' background jobs have ended", end_all)


def new_folder(test):
    """With the look-alike of WAL-G in `bin`. It goes when all tests of the class are over."""
    # In memory, since it holds many small files.
    memory = "/dev/shm" if os.path.isdir("/dev/shm") else None
    folder = pathlib.Path(tempfile.mkdtemp(prefix="matriarch-", dir=memory))
    test.addClassCleanup(shutil.rmtree, folder)
    test.addClassCleanup(end_background_jobs, folder)
    test.addClassCleanup(lambda: [finished(process) for process in list(Member.running)])
    folder.chmod(0o755)
    for name in ("bin", "template"):
        (folder / name).mkdir(mode=0o700 if name == "template" else 0o755)
    if OWNER:
        shutil.chown(folder / "template", **OWNER)
    for file in LOOK_ALIKE.glob("wal*[gy]"):
        shutil.copy(file, folder / "bin")
    if REAL:
        shutil.copy(REAL, folder / "bin/wal-g")
    compileall.compile_dir(folder / "bin", quiet=1)
    return folder


class ArchiveCase(unittest.TestCase):
    """`frozen` is an archive with a backup, three commits after it, and silence at its end. Tests
    restore from it, or from copies that they damage."""

    @classmethod
    def setUpClass(cls):
        cls.folder = new_folder(cls)
        cls.store = Store(cls.folder)
        cls.addClassCleanup(cls.store.stop)
        cls.leader = Member(cls.folder, "leader", cls.store.port)
        cls.leader.create()
        cls.addClassCleanup(cls.leader.stop_server)
        cls.leader.sql("create table film (id int primary key)")
        cls.name = cls.leader.answer("backup")["name"]
        # The list of backups has no fractions of a second.
        time.sleep(1)
        cls.between = []
        for number in range(3):
            # Each is in a file of the log of its own.
            cls.leader.sql(f"insert into film values ({number})", "select pg_switch_wal()")
            cls.between.append(now())
        # Writes without a commit, so that none comes after the last of these moments.
        time.sleep(2)
        cls.leader.sql("select pg_logical_emit_message(false, '', '')", "select pg_switch_wal()")
        cls.leader.wait_until_archived()
        (cls.place,) = [path.name for path in (cls.store.objects / "shop").iterdir()]
        shutil.copytree(cls.store.objects / "shop", cls.store.objects / "frozen")
        cls.store.set_age(cls.store.objects / "frozen", 600)

    def member(self, name, archive="frozen", **settings):
        """An empty one, that restores from a copy of the archive."""
        port = settings.pop("port", self.store.port)
        return Member(self.folder, name, port, WALG_S3_PREFIX=f"s3://bucket/{archive}", **settings)

    def copy(self, name):
        """A copy of the archive, to be damaged. Answers with its only place."""
        shutil.copytree(self.store.objects / "frozen", self.store.objects / name)
        return self.store.objects / name / self.place

    def rot(self, part):
        """Changes a byte of a table in a part of a backup, which stays readable."""
        secret = hashlib.sha256(SECRETS["ENCRYPTION_KEY"].encode()).digest()
        data = bytearray(walg_codec.unpack(walg_codec.decrypt(part.read_bytes(), secret)))
        with tarfile.open(fileobj=io.BytesIO(data)) as tar:
            data[tar.getmember("/base/1/1255").offset_data + 12000] ^= 1
        part.write_bytes(walg_codec.encrypt(walg_codec.pack(bytes(data)), secret))


def now():
    return datetime.datetime.now(datetime.timezone.utc).isoformat()
