"""What the programs of a major upgrade share. They run in a Spilo container, as the user postgres.

UpgradeProgram.swift loads this module and sets the UPGRADE_… variables. A program that fails exits with 1, and its
last line on standard error is the reason.
"""

import ctypes
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

DATA = Path(os.environ["PGDATA"])
# The data of the new version until the directories are exchanged, and the old data after that.
STAGING = DATA.with_name(DATA.name + ".upgrade")
# The sockets and logs of pg_upgrade.
WORK = DATA.with_name("upgrade")
PROGRAMS = Path(os.environ["UPGRADE_PROGRAMS"])
PATRONI_CONFIGURATION = Path(os.environ["UPGRADE_PATRONI_CONFIGURATION"])

# Spilo starts the server without the container's other variables, some of which are passwords.
SERVER_ENVIRONMENT = {
    name: os.environ[name] for name in ("PATH", "HOME", "HOSTNAME", "LC_ALL", "PGHOME", "TZ") if name in os.environ}

# pg_upgrade restores the schema into a server that needs these settings of the old one.
INHERITED_SETTINGS = (
    "max_connections", "max_locks_per_transaction", "max_prepared_transactions", "max_replication_slots",
    "max_wal_senders", "max_worker_processes", "shared_preload_libraries", "wal_level", "cron.database_name",
)


class Failure(Exception):
    """An error with a message for the user."""


def main(program: Callable[[], None]) -> None:
    """Runs a program to its end, also if the connection to Matriarch is lost."""
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    os.umask(0o077)
    os.environ.update(LC_MESSAGES="C", PGUSER="postgres", PGAPPNAME="matriarch")
    os.environ.pop("LC_ALL", None)
    try:
        program()
    except (Failure, OSError) as error:
        sys.exit(" ".join(str(error).split()))


def binary(version: int, name: str) -> str:
    return str(PROGRAMS / str(version) / "bin" / name)


def data_version(directory: Path = DATA) -> int:
    return int((directory / "PG_VERSION").read_text())


def run(command: list[str], stdin: str = "", **variables: str) -> str:
    result = subprocess.run(
        command, input=stdin, capture_output=True, text=True, errors="replace", check=False,
        env={**os.environ, **variables})
    if result.returncode != 0:
        raise Failure(f"{Path(command[0]).name} failed: {(result.stderr or result.stdout)[-600:]}")
    return result.stdout


def session(database: str = "postgres") -> dict[str, str]:
    """The variables that connect a client to the running server, regardless of a database's own defaults."""
    lines = (DATA / "postmaster.pid").read_text().splitlines()
    return dict(
        PGOPTIONS="--search_path=pg_catalog -c role=none -c synchronous_commit=local -c statement_timeout=0"
        " -c default_transaction_read_only=off",
        PGPORT=lines[3], PGHOST=lines[4] or "127.0.0.1", PGDATABASE=database, PGCLIENTENCODING="UTF8")


def sql(statements: str, database: str = "postgres", *, stops_on_error: bool = True) -> str:
    command = [binary(data_version(), "psql"), "-XAtqw", "-v", f"ON_ERROR_STOP={int(stops_on_error)}"]
    return run(command, statements, **session(database)).strip()


def query(select: str, database: str = "postgres") -> list[Any]:
    """The rows of a query, as dictionaries."""
    rows: list[Any] = json.loads(sql(f"select coalesce(json_agg(q), '[]') from ({select}) q", database))
    return rows


def databases() -> list[str]:
    return [row["datname"] for row in query("select datname from pg_database where datallowconn order by 1")]


def control_data(directory: Path) -> dict[str, str]:
    output = run([binary(data_version(directory), "pg_controldata"), str(directory)], LC_ALL="C")
    return {key: value.strip() for key, _, value in (line.partition(":") for line in output.splitlines())}


def pg_ctl(*arguments: str) -> None:
    """Starts or stops the server on the data directory. The server does not inherit this program's output."""
    command = [binary(data_version(), "pg_ctl"), "-D", str(DATA), "-w", "-t", "86400", *arguments]
    log = WORK / "server.log"
    with log.open("w") as output:
        status = subprocess.call(
            command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True,
            env=SERVER_ENVIRONMENT)
    if status != 0:
        raise Failure(f"pg_ctl {arguments[-1]} failed: {log.read_text(errors='replace')[-600:]}")


def sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def remove_staging() -> None:
    """Deletes the staging directory with its WAL. Files that it shares with the data by hard links remain there."""
    wal = STAGING / "pg_wal"
    if wal.is_symlink() and wal.resolve() != (DATA / "pg_wal").resolve():
        shutil.rmtree(wal.resolve(), ignore_errors=True)
    shutil.rmtree(STAGING, ignore_errors=True)


def initialize(version: int) -> None:
    """Creates the empty cluster that pg_upgrade fills, with the properties of the running one."""
    remove_staging()
    WORK.mkdir(exist_ok=True)
    control = control_data(DATA)
    [template] = query(
        "select pg_encoding_to_char(encoding) as encoding, datcollate, datctype from pg_database"
        " where datname = 'template0'")
    command = [
        binary(version, "initdb"), "--no-sync", "--auth=trust", "--username=postgres", f"--pgdata={STAGING}",
        f"--encoding={template['encoding']}", f"--lc-collate={template['datcollate']}",
        f"--lc-ctype={template['datctype']}", f"--wal-segsize={int(control['Bytes per WAL segment']) >> 20}"]
    if control["Data page checksum version"] != "0":
        command.append("--data-checksums")
    elif version >= 18:
        command.append("--no-data-checksums")
    if (DATA / "pg_wal").is_symlink():
        # Each attempt has a new name, because data that was set aside may still use an earlier one.
        command.append(f"--waldir={tempfile.mkdtemp(prefix='pg_wal.', dir=(DATA / 'pg_wal').resolve().parent)}")
    run(command, LC_ALL=template["datctype"])
    settings = {row["name"]: row["setting"] for row in query("select name, setting from pg_settings")}
    # bg_mon would try to listen on the port that it already uses in the running server.
    libraries = [name.strip() for name in settings["shared_preload_libraries"].split(",")]
    settings["shared_preload_libraries"] = ",".join(name for name in libraries if name != "bg_mon")
    with (STAGING / "postgresql.conf").open("a") as file:
        for name in INHERITED_SETTINGS:
            if name in settings:
                file.write("{} = '{}'\n".format(name, settings[name].replace("'", "''")))


def start_pg_upgrade(version: int, *options: str) -> "subprocess.Popen[bytes]":
    """Starts pg_upgrade in a process group of its own."""
    (WORK / "hba.conf").write_text("local all all trust\n")
    # An empty archive_command keeps the old server's WAL, so the archive has no gap after a rollback.
    old = f"-c archive_command= -c synchronous_standby_names= -c hba_file={WORK / 'hba.conf'}"
    command = [
        binary(version, "pg_upgrade"), "--link", f"--jobs={min(len(os.sched_getaffinity(0)), 16)}",
        f"--old-bindir={PROGRAMS}/{data_version()}/bin", f"--new-bindir={PROGRAMS}/{version}/bin",
        f"--old-datadir={DATA}", f"--new-datadir={STAGING}", f"--old-options={old}", "--new-port=50432", *options]
    with (WORK / "pg_upgrade.log").open("w") as log:
        return subprocess.Popen(
            command, cwd=WORK, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)


def pg_upgrade_failure() -> Failure:
    """The cause of the failure, from pg_upgrade's output and the files that it names. These files are kept in WORK."""
    lines = (WORK / "pg_upgrade.log").read_text(errors="replace").splitlines()
    text = "\n".join(line for line in lines if not re.search(r"\bok$|^-+$|^Performing|^Failure, exiting", line))
    for name in re.findall(r"[^\s\"]+\.(?:txt|log)\b", text):
        if not (WORK / name).is_file():
            continue
        content = (WORK / name).read_text(errors="replace")
        (WORK / Path(name).name).write_text(content)
        if name.endswith(".txt"):
            text += "\n" + content[:500]
        # The other lines of a log quote statements, which can contain passwords.
        elif errors := re.findall(r"(?:from TOC entry|ERROR:|FATAL:).*", content):
            return Failure(f"pg_upgrade failed: {' '.join(errors[:2])[:1000]} (see {WORK / Path(name).name})")
    return Failure(f"pg_upgrade failed: {text[-1500:]}")


# pg_dump writes invalid SQL for an empty list, and Matriarch sets one for Supabase's role authenticator. Preloading
# plpgsql has no visible effect, and still overrides the defaults.
REPLACE_EMPTY_LISTS = """
select case when setrole = 0 and setdatabase <> 0 then format('alter database %I', datname)
    else 'alter role ' || coalesce(quote_ident(rolname), 'all') || coalesce(' in database ' || quote_ident(datname), '')
    end || ' set session_preload_libraries = plpgsql'
from pg_db_role_setting left join pg_database d on d.oid = setdatabase left join pg_roles r on r.oid = setrole
where 'session_preload_libraries=' = any (setconfig) \\gexec
"""


def check_minor_release(version: int) -> None:
    """The releases of November 2026 store a column option that earlier ones reject, which --check does not notice."""
    if b"pg_attver" in Path(binary(version, "postgres")).read_bytes():
        return
    for database in databases():
        if query("select attnum from pg_attribute where attoptions::text like '%pg_attver=%' limit 1", database):
            raise Failure(f"the image's PostgreSQL {version} is an older release than the one that wrote the database"
                          f" {database}. Use an image with a release of November 2026 or later")


def check(version: int) -> None:
    """Runs `pg_upgrade --check` beside the running server."""
    check_minor_release(version)
    sql(REPLACE_EMPTY_LISTS)
    if start_pg_upgrade(version, "--check", f"--old-port={session()['PGPORT']}").wait() != 0:
        failure = pg_upgrade_failure()
        remove_staging()
        raise failure


def is_on(setting: object) -> bool:
    return str(setting).lower() in ("true", "on", "yes", "1", "quorum")


def copy_configuration(version: int) -> None:
    """Gives the new data the old configuration, without the parameters that the new version does not know."""
    described = run([binary(version, "postgres"), "--describe-config"])
    known = {line.split("\t")[0].lower() for line in described.splitlines()} | {"include"}
    known.discard("primary_conninfo")
    # No replica can confirm a commit until it has been cloned again.
    saved = DATA / "patroni.dynamic.json"
    patroni = json.loads(saved.read_text()) if saved.exists() else {}
    if is_on(patroni.get("synchronous_mode")):
        known.discard("synchronous_standby_names")

    def is_kept(line: str) -> bool:
        name = re.match(r"\s*([\w.]+)", line)
        return name is None or "." in name[1] or name[1].lower() in known

    for name in ("postgresql.conf", "postgresql.base.conf", "postgresql.auto.conf"):
        if not (DATA / name).exists():
            continue
        lines = (DATA / name).read_text(errors="surrogateescape").splitlines(keepends=True)
        (STAGING / name).write_text("".join(filter(is_kept, lines)), errors="surrogateescape")
        sync(STAGING / name)
    for name in ("pg_hba.conf", "pg_ident.conf", "patroni.dynamic.json"):
        if (DATA / name).exists():
            shutil.copy(DATA / name, STAGING / name)
            sync(STAGING / name)


def exchange_directories() -> None:
    """Exchanges the data and staging directories, atomically if the file system can."""
    current_directory, exchange = -100, 2
    if ctypes.CDLL(None).renameat2(current_directory, bytes(DATA), current_directory, bytes(STAGING), exchange):
        between = DATA.with_name(DATA.name + ".exchange")
        DATA.rename(between)
        STAGING.rename(DATA)
        between.rename(STAGING)
    sync(DATA.parent)
