"""Backups of the look-alike of WAL-G. A delta has the files that changed, where the real one has pages."""

import io
import json
import os
import socket
import subprocess
import tarfile
import time
from concurrent.futures import ThreadPoolExecutor

from walg_codec import Failure
from walg_store import Missing, file_name, moment, tell, wal_size

BACKUPS = "basebackups_005/"
PART = 32 << 20
# What belongs to a running server. Of the folders only the name is kept.
LEFT_OUT = {
    "log", "pg_log", "pg_xlog", "pg_wal", "pgsql_tmp", "postgresql.auto.conf.tmp", "postmaster.pid",
    "postmaster.opts", "recovery.conf", "pg_dynshmem", "pg_notify", "pg_replslot", "pg_serial",
    "pg_stat_tmp", "pg_snapshots", "pg_subtrans", "standby.signal"}


class Session:
    """A connection that stays open: the server ends a backup when its connection ends."""

    def __init__(self):
        self.psql = subprocess.Popen(
            ["psql", "-XAtqw", "-F", "\t", "-v", "ON_ERROR_STOP=1"], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, text=True)

    def ask(self, statement):
        self.psql.stdin.write(statement + ";\n\\echo <end>\n")
        self.psql.stdin.flush()
        lines = []
        while (line := self.psql.stdout.readline()) != "<end>\n":
            if not line:
                raise Failure("Connect: postgres connection failed")
            lines.append(line)
        return "".join(lines).removesuffix("\n")

    def close(self):
        self.psql.stdin.close()
        self.psql.wait()


def connect():
    session = Session()
    if int(session.ask("select bytes_per_wal_segment from pg_control_init()")) != wal_size():
        raise Failure("bytes_per_wal_segment of the server does not match expected value, you may need"
                      " to set WALG_PG_WAL_SIZE")
    return session


def number(lsn):
    high, low = lsn.split("/")
    return (int(high, 16) << 32) + int(low, 16)


class Backup:
    """Files on their way into the store."""

    def __init__(self, store, name, folder, base):
        self.store, self.name, self.folder, self.base = store, name, folder, base
        self.files, self.sets, self.size, self.compressed = {}, {}, 0, 0
        self.count = 0

    def parts(self):
        """Lists of paths, each for a part."""
        found, size = [], 0
        for folder, folders, files in os.walk(self.folder):
            found.append(folder)
            # The real one keeps these as empty directories, and skips a link such as a pg_wal on another disk.
            found += [os.path.join(folder, name) for name in folders
                      if name in LEFT_OUT and not os.path.islink(os.path.join(folder, name))]
            folders[:] = sorted(set(folders) - LEFT_OUT)
            if os.path.basename(folder) == "pg_tblspc" and files + folders:
                raise Failure("this look-alike of WAL-G knows no tablespaces")
            for name in sorted(set(files) - LEFT_OUT - {"pg_control"}):
                path = os.path.join(folder, name)
                found.append(path)
                size += os.path.getsize(path) if os.path.exists(path) else 0
                if size >= PART:
                    yield found
                    found, size = [], 0
        yield found

    def send(self, part, paths, texts=()):
        out = io.BytesIO()
        with tarfile.open(fileobj=out, mode="w") as tar:
            for path in paths:
                name = "/" + os.path.relpath(path, self.folder).removeprefix(".")
                try:
                    entry = tar.gettarinfo(path, name)
                    # Python drops the leading slash, and the real one keeps it.
                    entry.name = name
                    if not entry.isreg():
                        tar.addfile(entry)
                        continue
                    if self.base and self.base.files.get(name, {}).get("MTime") == moment(entry.mtime):
                        self.files[name] = {**self.base.files[name], "IsSkipped": True}
                        continue
                    with open(path, "rb") as file:
                        # A file may shrink meanwhile. The log mends that.
                        data = file.read(entry.size).ljust(entry.size, b"\0")
                except FileNotFoundError:
                    tell("WARNING", f"{path}  deleted during filepath walk")
                    continue
                tar.addfile(entry, io.BytesIO(data))
                self.files[name] = {"IsIncremented": False, "IsSkipped": False,
                                    "MTime": moment(entry.mtime), "UpdatesCount": 0}
                self.sets.setdefault(part, []).append(name)
            for name, text in texts:
                entry = tarfile.TarInfo(name)
                entry.size, entry.mode = len(text.encode()), 0o600
                tar.addfile(entry, io.BytesIO(text.encode()))
                self.sets.setdefault(part, []).append(name)
        self.size += out.tell()
        time.sleep(out.tell() / float(os.environ.get("WALG_DISK_RATE_LIMIT") or "inf"))
        self.compressed += self.store.write(f"{BACKUPS}{self.name}/tar_partitions/{part}",
                                            out.getvalue())
        tell("INFO", f"Finished writing {part}.")


class Stored:
    """A backup that is in the store."""

    def __init__(self, store, name):
        try:
            self.sentinel = json.loads(store.get(f"{BACKUPS}{name}_backup_stop_sentinel.json"))
        except Missing:
            raise Failure(f"Failed to select backup: Backup '{name}' does not exist.") from None
        self.name = name
        self.files = json.loads(store.get(f"{BACKUPS}{name}/files_metadata.json"))["Files"]


def base_for_delta(store, names):
    """The newest backup, unless there are enough deltas."""
    most = int(os.environ.get("WALG_DELTA_MAX_STEPS") or 0)
    base = Stored(store, names()[-1]) if most and names() else None
    if base and base.sentinel.get("DeltaCount", 0) >= most:
        return tell("INFO", "Reached max delta steps. Doing full backup.")
    return base


def push(store, folder, names):
    session, started = connect(), moment()
    version = int(session.ask("select current_setting('server_version_num')"))
    system = int(session.ask("select system_identifier from pg_control_system()"))
    theirs = session.ask("show data_directory")
    if os.path.realpath(folder) != os.path.realpath(theirs):
        raise Failure(f"Data directory from command line '{folder}' is not the same as Postgres' one"
                      f" '{theirs}'")
    start, stop = (("pg_backup_start('walg', true)", "pg_backup_stop(false)") if version >= 150000
                   else ("pg_start_backup('walg', true, false)", "pg_stop_backup(false)"))
    tell("INFO", "Calling pg_start_backup()")
    begin = session.ask(f"select {start}")
    timeline = int(session.ask("select timeline_id from pg_control_checkpoint()"))
    base = base_for_delta(store, names)
    name = f"base_{file_name(timeline, number(begin) // wal_size())}"
    backup = Backup(store, f"{name}_D_{base.name[5:29]}" if base else name, os.path.realpath(folder), base)
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda part: backup.send(f"part_{part[0]:03d}.tar.lz4", part[1]),
                      enumerate(backup.parts(), 1)))
    if base:
        base.files.pop("/global/pg_control", None)
    backup.send("pg_control.tar.lz4", [os.path.join(backup.folder, "global/pg_control")])
    tell("INFO", "Calling pg_stop_backup()")
    label, spaces, end = session.ask(
        f"select labelfile || '<cut>' || spcmapfile || '<cut>' || lsn from {stop}").split("<cut>")
    session.close()
    backup.send("backup_label.tar.lz4", [], [("backup_label", label), ("tablespace_map", spaces)])
    finish(backup, started, version, system, number(begin), number(end))


def finish(backup, started, version, system, begin, end):
    about = {
        "start_time": started, "finish_time": moment(), "date_fmt": "%Y-%m-%dT%H:%M:%S.%fZ",
        "hostname": socket.gethostname(), "data_dir": backup.folder, "pg_version": version,
        "start_lsn": begin, "finish_lsn": end, "is_permanent": False, "system_identifier": system,
        "uncompressed_size": backup.size, "compressed_size": backup.compressed}
    sentinel = {
        "LSN": begin, "PgVersion": version, "FinishLSN": end, "SystemIdentifier": system,
        "UncompressedSize": backup.size, "CompressedSize": backup.compressed, "Spec": None,
        "ChkpNum": None, "Version": 2, "StartTime": started, "FinishTime": about["finish_time"],
        "DateFmt": about["date_fmt"], "Hostname": about["hostname"], "DataDir": backup.folder,
        "IsPermanent": False}
    if base := backup.base:
        sentinel.update(
            DeltaLSN=base.sentinel["LSN"], DeltaFrom=base.name, DeltaCount=base.sentinel.get("DeltaCount", 0) + 1,
            DeltaFullName=base.sentinel.get("DeltaFullName", base.name))
    for name, value in (
            (f"{backup.name}/metadata.json", about),
            (f"{backup.name}/files_metadata.json",
             {"Files": backup.files, "TarFileSets": backup.sets, "DatabasesByNames": {}}),
            (f"{backup.name}_backup_stop_sentinel.json", sentinel)):
        backup.store.put(BACKUPS + name, json.dumps(value, separators=(",", ":")).encode())
    tell("INFO", f"Wrote backup with name {backup.name} to storage default")


def fetch(store, folder, name):
    backup = Stored(store, name)
    if os.path.isdir(folder) and os.listdir(folder):
        raise Failure(f"Failed to fetch backup: Directory {folder} for delta base must be empty")
    if base := backup.sentinel.get("DeltaFrom"):
        fetch(store, folder, base)
        for gone in Stored(store, base).files.keys() - backup.files.keys():
            os.remove(folder + gone)
    parts = f"{BACKUPS}{name}/tar_partitions/"
    names = [part for part, *_ in store.list(parts)[1]]
    last = [part for part in ("backup_label.tar.lz4", "pg_control.tar.lz4") if part in names]
    if not last:
        raise Failure("Failed to fetch backup: Expect pg_control archive, but not found")
    extract(store, folder, parts, sorted(set(names) - set(last)))
    extract(store, folder, parts, last)
    tell("INFO", "\nBackup extraction complete.\n")


def extract(store, folder, parts, names):
    """With half as many at a time in each round, until nothing is left or nothing works."""
    at_once = int(os.environ.get("WALG_DOWNLOAD_CONCURRENCY") or 10)
    tries = int(os.environ.get("WALG_DOWNLOAD_FILE_RETRIES") or 15)

    def one(name):
        try:
            unpack(store.read(parts + name), folder)
            tell("INFO", f"Finished extraction of {name}")
            return None
        except (Failure, tarfile.TarError, OSError) as error:
            reason = str(getattr(error, "strerror", None) or error).lower()
            tell("ERROR", f"Extraction error in {name}: extractOne: tar extract failed: {reason}")
            return name

    while names:
        with ThreadPoolExecutor(at_once) as pool:
            failed = [name for name in pool.map(one, names) if name]
        if at_once > 1:
            at_once //= 2
        elif failed == names and tries <= 0:
            files = "\n".join(failed)
            raise Failure(f"Failed to fetch backup: failed to extract files:\n{files}\n")
        tries -= 1
        names = failed
        if failed:
            tell("WARNING", f"{len(failed)} files failed to download: {failed}. Going to sleep and"
                 " retry downloading them.")
            time.sleep(0.05)


def unpack(data, folder):
    with tarfile.open(fileobj=io.BytesIO(data)) as tar:
        for entry in tar:
            path = os.path.join(folder, entry.name.lstrip("/"))
            if entry.isdir():
                os.makedirs(path, 0o750, exist_ok=True)
            else:
                os.makedirs(os.path.dirname(path), 0o750, exist_ok=True)
                with open(path, "wb") as file:
                    file.write(tar.extractfile(entry).read())
            os.chmod(path, entry.mode)
