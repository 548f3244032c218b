#!/usr/bin/env python3
"""Backups and restores by Matriarch, against WAL-G alone on the same data and servers.

Alone, somebody types `wal-g backup-push` in the leader's container; and `wal-g backup-fetch` in a new
one, starts Postgres there, and waits until it has replayed the log. Both in turn, of a small database
and of a large one: the difference gives the rates, and what is left is what ours does besides.
"""

import argparse
import json
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab
from measure import median, run_main, verdict

BAR = 1.05
STORE = """
backups:
  store:
    s3: { endpoint: "http://172.30.0.6:9000", bucket: backups }
    accessKey: { secret: store-key }
    secretKey: { secret: store-secret }
  encryption: { secret: backup-key }
"""
SECRETS = """secrets:
  store-key: { env: BACKUP_ACCESS_KEY }
  store-secret: { env: BACKUP_SECRET_KEY }
  backup-key: { env: BACKUP_ENCRYPTION_KEY }
"""
# As docs/repair/restore.md has it, "Without Matriarch".
SETTINGS = """
set -a; . /etc/backups/store.env
WALG_LIBSODIUM_KEY=$(printf %s "$ENCRYPTION_KEY" | sha256sum | cut -d' ' -f1)
WALG_LIBSODIUM_KEY_TRANSFORM=hex
"""
PUSH = SETTINGS + """
WALG_S3_PREFIX=$WALG_S3_PREFIX/alone
PGPORT=$(sed -n 4p "$PGDATA/postmaster.pid") PGHOST=$(sed -n 5p "$PGDATA/postmaster.pid")
exec wal-g backup-push "$PGDATA"
"""
FETCH = SETTINGS + """
WALG_S3_PREFIX=$WALG_S3_PREFIX/PLACE
data=/home/postgres/pgdata/copy
set -e
wal-g backup-fetch $data LATEST
mkdir -p -m 700 $data/pg_wal
touch $data/recovery.signal
cd /usr/lib/postgresql/$(cat $data/PG_VERSION)/bin
./pg_ctl -D $data -w start -o "-c archive_mode=off -c ssl=off -c shared_preload_libraries= \\
  -c logging_collector=off -c hot_standby=off -c unix_socket_directories=/tmp \\
  -c hba_file=$data/pg_hba.conf -c restore_command='wal-g wal-fetch %f %p'"
until grep -q ^ready $data/postmaster.pid; do sleep 0.2; done
"""


def manifest():
    with open(lab.MANIFEST) as file:
        text = file.read().replace("../Tests/Lab/.state", lab.STATE)
    path = os.path.join(lab.WORK, "backups.yaml")
    with open(path, "w") as file:
        file.write(text.replace("secrets:\n", SECRETS, 1) + STORE)
    return path


def fill(member, node, size):
    """Rows that do not compress well, as those of an application; `size` in MiB."""
    rows = size * 1024 // 2
    statements = f"""
        DROP TABLE IF EXISTS bench_backups;
        CREATE TABLE bench_backups AS SELECT number, (
          SELECT string_agg(md5(concat(random(), number, part)), '') FROM generate_series(1, 60) part
        ) AS words FROM generate_series(1, {rows}) number;
        CHECKPOINT
    """
    psql = f"docker exec -i -u postgres {container(member, node)} psql -qv ON_ERROR_STOP=1"
    lab.on_node(node, f"{psql} <<'SQL'\n{statements};\nSQL", limit=900)


def container(member, node):
    names = lab.on_node(node, "docker ps -q --filter label=com.docker.compose.service=" + member)
    return names.decode().strip()


def timed(action):
    start = time.monotonic()
    action()
    return time.monotonic() - start


def in_turn(number, ours, alone):
    """The seconds of both. Who comes second finds the data in the servers' memory, so that changes."""
    if number % 2:
        return timed(ours), timed(alone)
    second = timed(alone)
    return timed(ours), second


class Ways:
    """Each is a whole command, from start to end."""

    def __init__(self, path, place):
        self.path, self.place = path, place
        self.member, self.node = lab.leader()
        self.container = container(self.member, self.node)
        self.of = {"backup": (self.backup, self.backup_alone),
                   "restore": (self.restore, self.restore_alone)}

    def backup(self):
        lab.matriarch("backup", "create", self.path, limit=1800)

    def backup_alone(self):
        self.shell(f"docker exec -i -u postgres {self.container} bash", PUSH)

    def restore(self):
        lab.matriarch("restore", self.path, "--to", "latest", "--as", "bench", "--yes", limit=1800)

    def remove(self):
        lab.matriarch("restore", self.path, "--remove", "bench", "--yes")

    def restore_alone(self):
        # A copy of ours leaves the processors to the cluster, so this one does, too.
        image = f"$(docker inspect -f '{{{{.Image}}}}' {self.container})"
        self.shell(
            f"docker run -i --rm --cpu-shares 128 --user postgres"
            f" -v {lab.DIRECTORY}/backups:/etc/backups:ro -v /home/postgres/pgdata"
            f" --entrypoint bash {image}",
            FETCH.replace("PLACE", self.place))

    def shell(self, command, script):
        lab.on_node(self.node, f"{command} <<'BARE'\n{script}\nBARE", limit=1800)


def place(path):
    _, said = lab.matriarch("backup", "list", path, "--format", "json")
    places = json.loads(said[said.index("{"):])["places"]
    return next(place["place"] for place in places if place["isCurrent"])


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=4, help="an even number treats both alike (4)")
    parser.add_argument("--only", choices=("backup", "restore"))
    parser.add_argument("--size", type=int, default=1024,
                        help="by how much the large database is larger, in MiB (1024)")
    parser.add_argument("--enforce", action="store_true", help="exit 1 when a bar is missed")
    chosen = parser.parse_args()
    os.makedirs(lab.WORK, mode=0o700, exist_ok=True)
    path = manifest()
    lab.converge(path)
    # What goes on beside a backup for a moment would end after the backup of an empty database.
    small, large = chosen.size // 2, chosen.size // 2 + chosen.size
    # By the name of what is done, and the size in MiB: seconds of ours, and of WAL-G alone.
    names = [chosen.only] if chosen.only else ["backup", "restore"]
    samples = {(name, size): [] for name in names for size in (small, large)}
    try:
        print("Backup and restore, in seconds")
        print(f"{'run':10}{'MiB':>6}{'matriarch':>12}{'WAL-G alone':>14}", flush=True)
        for size in (small, large):
            fill(*lab.leader(), size)
            ways = Ways(path, place(path))
            # The first run is not counted: the log of the new rows is on its way to the store.
            for number in range(chosen.runs + 1):
                for name in names if number else ["backup", "restore"]:
                    pair = in_turn(number, *ways.of[name])
                    if name == "restore":
                        ways.remove()
                    if number:
                        samples[name, size].append(pair)
                        print(f"{name:10}{size:6}{pair[0]:12.1f}{pair[1]:14.1f}", flush=True)
    finally:
        lab.on_node(lab.leader()[1], f"docker exec -u postgres {container(*lab.leader())}"
                                     " psql -qc 'DROP TABLE IF EXISTS bench_backups'")
        lab.converge(lab.MANIFEST, "--accept", "lose-backups")
    with open(os.path.join(lab.WORK, "backups.json"), "w") as file:
        json.dump({f"{name} {size}": pairs for (name, size), pairs in samples.items()}, file, indent=1)
    kept = True
    for name in names:
        less, more = (
            [median(list(way)) for way in zip(*samples[name, size])] for size in (small, large))
        ours, alone = (after - before for before, after in zip(less, more))
        ratio = ours / alone
        # Half of the difference is the small one's data.
        besides = (less[0] - ours / 2) - (less[1] - alone / 2)
        print(f"{name}: {chosen.size / ours:.0f} MiB/s, and {besides:.1f} s more than WAL-G alone,"
              " whatever the size")
        print(f"bar: each MiB takes at most {BAR} of WAL-G alone: {ratio:.2f} {verdict(ratio <= BAR)}")
        kept = kept and ratio <= BAR
    return 1 if chosen.enforce and not kept else 0


if __name__ == "__main__":
    run_main(main)
