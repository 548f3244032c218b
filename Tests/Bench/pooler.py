#!/usr/bin/env python3
"""A rolling update under clients of a pooler, and what the pooler costs them otherwise.

`matriarch apply` brings another image to every member, while two pgbench write: one keeps its connections and
prepares its statements, the other connects for each transaction. First they go through HAProxy alone, then through
PgBouncer. A writer beside them always goes through HAProxy, and tells how long writes paused. Then the same queries
go to Postgres itself, through HAProxy, and through both. At last the leader is killed.
"""

import argparse
import glob
import os
import re
import signal
import subprocess
import sys
from dataclasses import dataclass
from datetime import datetime

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab
from clients import Writer, drop_writers_table
from measure import BenchError, median, run_main, verdict

ROLE, PASSWORD, DATABASE, SCALE = "bench", "of a benchmark", "crm", 2
UPDATE = f"""\\set id random(1, {100_000 * SCALE})
UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = :id;
"""
# Of the longest wait, above the switchover's own time.
LEAST = 100_000
SECONDS = 10


def pgbench(host, port, *options, **more):
    return subprocess.Popen(
        ["pgbench", "-h", host, "-p", str(port), "-U", ROLE, "-n", *options, DATABASE],
        env=dict(os.environ, PGPASSWORD=PASSWORD), stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **more)


def said(process, pattern, limit=300):
    output, _ = process.communicate(timeout=limit)
    found = re.search(pattern, output)
    if not found:
        raise BenchError(f"{process.args[0]} did not say {pattern}:\n{output[-2000:]}")
    return output, found[1]


@dataclass(frozen=True)
class Seen:
    """`failed` transactions, and clients that were cut off; `longest` a transaction took, in seconds."""

    done: int
    failed: int
    longest: float


class Load:
    """Clients that change row after row. Each has a thread: one that connects would hold up others."""

    def __init__(self, name, port, clients, *options):
        self.port, self.folder = port, os.path.join(lab.WORK, "pooler", name)
        os.makedirs(self.folder, exist_ok=True)
        for file in glob.glob(f"{self.folder}/*"):
            os.remove(file)
        with open(f"{self.folder}/update.sql", "w") as file:
            file.write(UPDATE)
        self.process = pgbench(
            lab.NODES["node-1"], port, "-c", str(clients), "-j", str(clients), "-T", "3600",
            "-f", "update.sql", "-l", "--log-prefix=log", *options, cwd=self.folder)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def finish(self):
        # As if its time were over: it ends its transactions, and tells.
        self.process.send_signal(signal.SIGALRM)
        output, failed = said(self.process, r"number of failed transactions: (\d+)")
        longest = done = 0
        for path in glob.glob(f"{self.folder}/log.*"):
            with open(path) as file:
                for line in file:
                    longest = max(longest, int(line.split()[2]))
                    done += 1
        if self.port == lab.POOLER_PORT:
            for complaint in sorted(set(re.findall("error: .*", output)))[:5]:
                print(f"  {complaint}", file=sys.stderr)
        return Seen(done, int(failed) + len(re.findall(r"client \d+ (?:script \d+ )?aborted", output)), longest / 1e6)


@dataclass(frozen=True)
class Run:
    """In seconds: the `pause` that the writer felt, and the `switchover` from the request to the end of that."""

    kept: Seen
    new: Seen
    pause: float
    switchover: float

    @property
    def longest(self):
        return max(self.kept.longest, self.new.longest)


def update(image, pooler):
    lab.settled()
    port = lab.POOLER_PORT if pooler else lab.WRITE_PORT
    name, node = lab.leader()
    # It ends with the leader's container. The lab's servers have this machine's clock.
    log = subprocess.Popen(
        lab.ssh_command(node, f"docker logs -f -t --tail 0 $(docker ps -qf name={name}) 2>&1"),
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
    try:
        with Writer() as writer, Load("kept", port, 20, "-M", "prepared") as kept, Load("new", port, 4, "-C") as new:
            lab.matriarch("apply", "--yes", lab.manifest_with(image=image, pooler=pooler))
            lab.settled()
            seen, pauses = (kept.finish(), new.finish()), writer.finish()["pauses"]
        asked = said(log, r"(?m)^(\S{26})\S* .*received switchover request")[1]
    finally:
        log.kill()
        log.wait()
    start, pause = max(pauses, key=lambda pause: pause[1])
    return Run(*seen, pause, writer.began + start + pause - datetime.fromisoformat(asked + "+00:00").timestamp())


def updates(runs, pooler):
    lab.converge(lab.manifest_with(image=lab.image(), pooler=pooler))
    print(f"Rolling update of three members under clients of {'PgBouncer' if pooler else 'HAProxy'}: "
          "20 that stay, 4 that connect anew each time")
    columns = f"{'transactions':>14}{'failed':>8}{'longest':>9}"
    print(f"{'run':6}{columns}{columns}{'writes paused':>15}{'switchover':>12}", flush=True)
    found = []
    for number in range(runs):
        run = update(next(image for image in lab.IMAGES if image != lab.image()), pooler)
        line = "".join(f"{seen.done:14}{seen.failed:8}{seen.longest:9.2f}" for seen in (run.kept, run.new))
        print(f"{number + 1:<6}{line}{run.pause:15.2f}{run.switchover:12.2f}", flush=True)
        found.append(run)
    return found


def compare(runs):
    """Prints the bars; whether they are held."""
    plain, pooled = updates(runs, pooler=False), updates(runs, pooler=True)
    cut, failed = (sum(run.kept.failed + run.new.failed for run in some) for some in (plain, pooled))
    done = sum(run.kept.done + run.new.done for run in pooled)
    above = max(run.longest - run.switchover for run in pooled)
    print(f"medians: the longest wait {median([run.longest for run in pooled]):.2f} s; without the pooler writes "
          f"pause for {median([run.pause for run in plain]):.2f} s")
    print(f"bar: none of {LEAST} transactions or more fails: {failed} of {done}, and {cut} without the pooler "
          f"{verdict(failed == 0 and done >= LEAST)}")
    print(f"the longest wait above its switchover: {above:.2f} s")
    return failed == 0 and done >= LEAST


def failover():
    """Both writers begin anew when an answer takes a second."""
    name, node = lab.leader()
    login = {"user": ROLE, "database": DATABASE, "password": PASSWORD}
    with Writer(**login) as direct, Writer(port=lab.POOLER_PORT, **login) as pooled:
        lab.on_node(node, f"cd {lab.DIRECTORY} && docker compose kill {name}")
        lab.wait_for_another(name)
        lab.on_node(node, f"cd {lab.DIRECTORY} && docker compose start {name}")
        lab.settled()
        through, without = (writer.finish()["longest_pause"] for writer in (pooled, direct))
    print(f"The leader is killed: no writes for {through:.2f} s through PgBouncer, and {without:.2f} s without")


def throughput(rounds):
    """Queries by key, in an order that turns."""
    _, node = lab.leader()
    ways = {"Postgres": (lab.NODES[node], lab.postgres_port()),
            "HAProxy": (lab.NODES[node], lab.WRITE_PORT),
            "PgBouncer and HAProxy": (lab.NODES["node-1"], lab.POOLER_PORT)}
    names, samples = list(ways), []
    for number in range(rounds):
        turn = number % len(names)
        samples.append({name: float(said(
            pgbench(*ways[name], "-S", "-M", "prepared", "-c", "20", "-j", "2", "-T", str(SECONDS)),
            r"tps = ([0-9.]+)")[1]) for name in names[turn:] + names[:turn]})
    print(f"Queries by key of 20 clients, against Postgres itself: medians of {rounds} rounds")
    for name in names[1:]:
        print(f"{name:24}{median([found[name] / found[names[0]] for found in samples]):6.2f}")


def prepare():
    lab.converge(lab.MANIFEST)
    forget()
    fill()


def fill():
    lab.sql(f"create role {ROLE} login password '{PASSWORD}'", f"\\connect {DATABASE}",
            f"create schema {ROLE} authorization {ROLE}")
    said(pgbench(lab.NODES["node-1"], lab.WRITE_PORT, "-i", "-q", "-s", str(SCALE)), "(done) in")


def forget():
    lab.sql(f"\\connect {DATABASE}", f"drop schema if exists {ROLE} cascade", f"drop role if exists {ROLE}")


def clean_up():
    """As the lab's manifest has it."""
    forget()
    drop_writers_table()
    lab.matriarch("apply", "--yes", "--accept", "outage", lab.MANIFEST)


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--enforce", action="store_true", help="exit 1 when a bar is missed")
    chosen = parser.parse_args()
    if chosen.runs < 1:
        parser.error("--runs: at least 1")
    os.makedirs(lab.WORK, mode=0o700, exist_ok=True)
    prepare()
    try:
        kept = compare(chosen.runs)
        throughput(min(chosen.runs, 3))
        failover()
    finally:
        clean_up()
    return 1 if chosen.enforce and not kept else 0


if __name__ == "__main__":
    run_main(main)
