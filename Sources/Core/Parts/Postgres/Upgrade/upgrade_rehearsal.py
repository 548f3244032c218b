"""Rehearses a major upgrade on a throwaway copy of the data.

    copy                    clones the replica whose network this container shares. The input is that member's
                            Patroni configuration.
    upgrade VERSION IMAGE   upgrades the copy, and prints the result as JSON

`upgrade` runs in a container without a network, so jobs and subscriptions of the copy can reach nothing.
"""

import importlib
import json
import sys
import time

import upgrade_common as common
import upgrade_comparison
from upgrade_common import DATA, WORK, Failure
from upgrade_extensions import update_as_promotion, update_extensions

# The copy has neither the member's certificates nor its memory.
OVERRIDES = f"""
archive_mode = off
ssl = off
listen_addresses = ''
logging_collector = off
log_destination = stderr
shared_buffers = 128MB
huge_pages = off
synchronous_standby_names = ''
unix_socket_directories = '{WORK}'
hba_file = '{WORK}/hba.conf'
ident_file = '{WORK}/ident.conf'
"""


def copy() -> None:
    settings = importlib.import_module("yaml").safe_load(sys.stdin.buffer)["postgresql"]
    login = settings["authentication"]["replication"]
    common.run(
        [f"{settings['bin_dir']}/pg_basebackup", f"--pgdata={DATA}", "--checkpoint=fast", "--no-sync", "-w"],
        PGHOST="127.0.0.1", PGPORT=str(settings["listen"]).rpartition(":")[2], PGUSER=login["username"],
        PGPASSWORD=str(login["password"]))


def start_copy() -> None:
    WORK.mkdir(exist_ok=True)
    (WORK / "hba.conf").write_text("local all all trust\n")
    (WORK / "ident.conf").touch()
    (DATA / "standby.signal").unlink(missing_ok=True)
    with (DATA / "postgresql.auto.conf").open("a") as file:
        file.write(OVERRIDES)
    common.pg_ctl("start")


def check_copy(version: int) -> list[str]:
    problems = upgrade_comparison.compare()
    try:
        common.run([common.binary(version, "pg_amcheck"), "--all", "--install-missing"], **common.session())
    except Failure as failure:
        problems.append(" ".join(str(failure).split()))
    return update_extensions() + problems


def upgrade(version: int, image: str) -> None:
    if not (common.PROGRAMS / str(version)).exists():
        raise Failure(f"the image does not include PostgreSQL {version}")
    start_copy()
    problems = update_as_promotion()
    common.initialize(version)
    common.check(version)
    upgrade_comparison.remember(version)
    # pg_upgrade would otherwise wait for the whole copy to reach the disk.
    for directory in (DATA, common.STAGING):
        common.run([common.binary(common.data_version(directory), "initdb"), "--sync-only", str(directory)])
    common.sql("checkpoint")
    began = time.monotonic()
    common.pg_ctl("-m", "fast", "stop")
    stopped = time.monotonic()
    if common.start_pg_upgrade(version).wait() != 0:
        raise common.pg_upgrade_failure()
    upgraded = time.monotonic()
    common.copy_configuration(version)
    common.exchange_directories()
    common.pg_ctl("start")
    downtime = time.monotonic() - began
    print(json.dumps({
        "version": version, "image": image, "finishedAt": int(time.time()), "downtimeSeconds": round(downtime, 2),
        "pgUpgradeSeconds": round(upgraded - stopped, 2), "problems": problems + check_copy(version)}))


def rehearse() -> None:
    match sys.argv[1:]:
        case ["copy"]:
            copy()
        case ["upgrade", version, image]:
            upgrade(int(version), image)
        case words:
            raise Failure(f"unknown step: {words}")


common.main(rehearse)
