#!/usr/bin/env python3
"""`migrate start` against `pg_dump | psql`, from the same source into the same cluster.

Both end with a loaded schema, all rows, their indexes and statistics. The dump runs in the leader's container too.
"""

import argparse
import os
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab  # noqa: E402
from measure import run_main, verdict  # noqa: E402

BAR = 1.2
SOURCE = os.path.join(lab.STATE, "source.url")


def script(name, *arguments):
    subprocess.run([os.path.join(lab.ROOT, "Tests/Lab", name), *arguments], check=True, capture_output=True)


def manifest():
    with open(lab.manifest_with()) as file:
        text = file.read().replace("\nsecrets:\n", f"\nsecrets:\n  source: {{ file: {SOURCE} }}\n")
    path = os.path.join(lab.WORK, "lab-migration.yaml")
    with open(path, "w") as file:
        file.write(text + "\nmigration: { source: { secret: source } }\n")
    return path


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
        lab.sql("create role app", "create database plain")
        plain = timed(dump_and_load)
        lab.sql("drop database plain")
        ours = timed(lambda: lab.matriarch("migrate", "start", manifest(), "--yes", "--accept", "replica-identity"))
    finally:
        script("source-server", "stop")
        script("lab", "reset", "three")
    print(f"{chosen.scale * 100_000:,} rows: migrate start {ours:.1f} s, pg_dump | psql {plain:.1f} s"
          f" ({ours / plain:.2f} times)")
    print(f"bar: at most {BAR} times {verdict(ours / plain <= BAR)}")
    return 1 if chosen.enforce and ours / plain > BAR else 0


if __name__ == "__main__":
    run_main(main)
