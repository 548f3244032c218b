#!/usr/bin/env python3
"""`migrate start` against `pg_dump | psql`, from the same source into the same cluster.

Both end with a loaded schema, all rows, their indexes and statistics. The dump runs in the leader's container too.
Then a client of the pooler writes during the proof, the cutover and the rollback.
"""

import argparse
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab  # noqa: E402
from measure import BenchError, run_main, verdict  # noqa: E402

WAIT_BAR = 2
SOURCE = os.path.join(lab.STATE, "source.url")


def script(name, *arguments):
    subprocess.run([os.path.join(lab.ROOT, "Tests/Lab", name), *arguments], check=True, capture_output=True)


def manifest():
    secrets = f"""
secrets:
  source: {{ file: {SOURCE} }}
  admin: {{ file: {lab.STATE}/source-admin.url }}
  app: {{ env: APP_PASSWORD }}
"""
    roles = "\npostgres:\n  databases: { crm: { owner: app } }\n  roles: { app: { password: { secret: app } } }\n"
    with open(lab.manifest_with(pooler=True)) as file:
        text = file.read().replace("\nsecrets:\n", secrets).replace("\npostgres:\n", roles)
    path = os.path.join(lab.WORK, "lab-migration.yaml")
    with open(path, "w") as file:
        file.write(text + "\nmigration: { source: { secret: source }, sourceAdmin: { secret: admin }, acceptDifferences: [COLLATION OF THE DATABASE] }\n")
    return path


def longest_wait(command):
    """The longest transaction of a client of the pooler, in seconds. No transaction may fail."""
    with tempfile.TemporaryDirectory() as directory:
        client = subprocess.Popen(
            ["pgbench", "-nN", "-T900", "-R50", "-l", "-h", lab.NODES["node-1"], "-p", str(lab.POOLER_PORT), "-U", "app", "crm"],
            cwd=directory, env={**os.environ, "PGPASSWORD": lab.secrets()["APP_PASSWORD"]}, stdout=subprocess.DEVNULL)
        try:
            lab.matriarch("migrate", command, manifest(), "--yes")
        finally:
            client.send_signal(signal.SIGALRM)
        if client.wait(60):
            raise BenchError(f"a transaction failed during migrate {command}")
        # With a rate, the last column is the time that a transaction spent in the client's queue.
        rows = [line.split() for log in pathlib.Path(directory).iterdir() for line in log.read_text().splitlines()]
        return max(int(row[2]) - int(row[6]) for row in rows) / 1e6


def timed(work):
    """Each run begins after a checkpoint, so that it does not pay for the one before."""
    lab.sql("checkpoint")
    began = time.monotonic()
    work()
    return time.monotonic() - began


def dump_and_load():
    name, node = lab.leader()
    with open(SOURCE) as file:
        pipe = f"pg_dump {file.read().strip()} | psql -qX -v ON_ERROR_STOP=1 -U postgres plain"
    lab.on_node(node, f"cd {lab.DIRECTORY} && docker compose exec -T {name} bash -o pipefail -c '{pipe}'", limit=900)
    lab.sql("\\connect plain", "analyze")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scale", type=int, default=50, help="pgbench's scale: 100,000 rows each")
    parser.add_argument("--enforce", action="store_true", help="exit 1 when the bar is missed")
    chosen = parser.parse_args()
    os.makedirs(lab.WORK, mode=0o700, exist_ok=True)
    script("lab", "reset", "three")
    try:
        script("source-server", "start", str(chosen.scale))
        lab.converge(manifest())
        lab.sql("create database plain")
        plain = timed(dump_and_load)
        lab.sql("drop database plain")
        ours = timed(lambda: lab.matriarch("migrate", "start", manifest(), "--yes", "--accept", "replica-identity",
                                           "--accept", "source-logins"))
        waits = {command: longest_wait(command) for command in ("verify", "cutover", "rollback")}
    finally:
        script("source-server", "stop")
        script("lab", "reset", "three")
    print(f"{chosen.scale * 100_000:,} rows: migrate start {ours:.1f} s, pg_dump | psql {plain:.1f} s"
          f" ({ours / plain:.2f} times)")
    print("the client's longest wait: " + ", ".join(f"{command} {seconds:.2f} s" for command, seconds in waits.items()))
    print(f"bar: at most {WAIT_BAR} s {verdict(max(waits.values()) <= WAIT_BAR)}")
    return 1 if chosen.enforce and max(waits.values()) > WAIT_BAR else 0


if __name__ == "__main__":
    run_main(main)
