#!/usr/bin/env python3
"""A cluster with every feature on: its idle load, and its plan, pooler, tuning, switchover and commits against the plain way.

It empties the lab's three servers, applies manifests/lab-default.yaml, and empties them again.
"""

import argparse
import functools
import itertools
import json
import os
import re
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab  # noqa: E402
from clients import Writer  # noqa: E402
from measure import BenchError, Processes, median, run_main, verdict  # noqa: E402

MANIFEST = os.path.join(lab.ROOT, "manifests/lab-default.yaml")
PLAN_BAR, POOLER_BAR, SWITCHOVER_BAR = 2.0, 0.8, 1.1
TUNING_BAR = 0.9  # The lab's data fits into memory, so tuning only has to do no harm.
PLAIN_PORT = 6500
# It uses TLS in both directions, as Matriarch's PgBouncer does, and has pools of the default size.
PLAIN_POOLER = """[databases]
crm = host={host} port=5433
[pgbouncer]
listen_addr = *
listen_port = {port}
unix_socket_dir =
pool_mode = transaction
max_prepared_statements = 200
auth_type = scram-sha-256
auth_file = /tmp/users
client_tls_sslmode = require
client_tls_cert_file = /etc/pgbouncer/server.pem
client_tls_key_file = /etc/pgbouncer/server.pem
server_tls_sslmode = require
"""


def in_turns(ways, rounds):
    """The results of two functions, in an order that alternates, after one round that does not count."""
    results = []
    for number in range(rounds + 1):
        found = {way: way() for way in (ways if number % 2 else ways[::-1])}
        results.append([found[way] for way in ways])
    return results[1:]


def report(title, unit, results, bar, at_most=True):
    ours, theirs = (median(values) for values in zip(*results, strict=True))
    ratios = [one / other for one, other in results]
    is_held = bar is None or (median(ratios) <= bar if at_most else median(ratios) >= bar)
    target = "" if bar is None else f"; bar: at {'most' if at_most else 'least'} {bar} {verdict(is_held)}"
    print(f"{title}: {ours:.2f} against {theirs:.2f} {unit}, {median(ratios):.2f} times ({min(ratios):.2f} to "
          f"{max(ratios):.2f}, {len(ratios)} rounds){target}", flush=True)
    return is_held


def leader():
    """The leader, its server and its synchronous standby, once both replicas stream and the plan is empty."""
    deadline = time.monotonic() + 180
    while time.monotonic() < deadline:
        said = lab.matriarch("status", MANIFEST, allowed=(0, 1))[1]
        found = re.search(r"(?m)^(postgres-\d) +(node-\d) +leader", said)
        if found and "quorum standby" in said and said.count("streaming") == 2 and not lab.has_plan(MANIFEST):
            return found[1], found[2], re.search(r"(?m)^(postgres-\d) +\S+ +quorum standby", said)[1]
        time.sleep(1)
    raise BenchError(f"the cluster did not settle:\n{said}")


def plan(rounds):
    processes = Processes(os.path.join(lab.WORK, "every-feature"))
    commands = [lab.ssh_command(node, "docker inspect $(docker ps -aq)") for node in lab.NODES]
    results = in_turns([
        lambda: processes.measure([[lab.PROGRAM, "plan", "--detailed-exitcode", MANIFEST]], lab.secrets()).wall,
        lambda: processes.measure(commands).wall], rounds)
    return report("No-op plan against ssh docker inspect", "s", results, PLAN_BAR)


def pgbench(port, *options, settings=""):
    done = subprocess.run(
        ["pgbench", "-h", lab.NODES["node-1"], "-p", str(port), "-U", "app", *options, "crm"], text=True, check=False,
        env=dict(os.environ, PGPASSWORD=lab.secrets()["APP_PASSWORD"], PGOPTIONS=settings),
        stdin=subprocess.DEVNULL, capture_output=True)
    if done.returncode:
        raise BenchError(f"pgbench failed on port {port}: {done.stderr}")
    return done.stdout


def pooler(rounds):
    def queries(port):
        said = pgbench(port, "-n", "-S", "-M", "prepared", "-c", "20", "-j", "2", "-T", "5")
        return float(re.search(r"tps = ([0-9.]+)", said)[1])

    pgbench(lab.WRITE_PORT, "-i", "-q")
    settings = PLAIN_POOLER.format(host=lab.NODES[leader()[1]], port=PLAIN_PORT)
    start = f"""echo '\\"app\\" \\"{lab.secrets()["APP_PASSWORD"]}\\"' > /tmp/users; echo '{settings}' > /tmp/plain.ini"""
    lab.on_node("node-1", f"docker run -d --name plain -p {PLAIN_PORT}:{PLAIN_PORT} --entrypoint sh"
                          f" -v {lab.DIRECTORY}/pooler:/etc/pgbouncer:ro {lab.POOLER_IMAGE}"
                          f' -c "{start}; exec pgbouncer /tmp/plain.ini"')
    try:
        results = in_turns([lambda: queries(PLAIN_PORT), lambda: queries(lab.POOLER_PORT)], rounds)
    finally:
        lab.on_node("node-1", "docker rm -f plain")
    return report("Queries by key against a plain PgBouncer", "a second", [pair[::-1] for pair in results], POOLER_BAR,
                  at_most=False)


def idle(windows=5, seconds=12):
    """The CPU time of the database's own containers, and the bytes that the servers send."""
    def counters():
        script = ("cat /sys/class/net/eth0/statistics/tx_bytes; for id in $(docker ps -q -f name=postgres- -f name=etcd -f name=haproxy);"
                  " do curl -s --unix-socket /var/run/docker.sock \"http://docker/containers/$id/stats?stream=0&one-shot=1\"; done")
        answers = [lab.on_node(node, script).splitlines() for node in lab.NODES]
        cpu = sum(json.loads(line)["cpu_stats"]["cpu_usage"]["total_usage"] for lines in answers for line in lines[1:])
        return time.monotonic(), cpu / 1e9, sum(int(lines[0]) for lines in answers)

    samples = [counters()]
    for _ in range(windows):
        time.sleep(seconds)
        samples.append(counters())
    cpu, sent = ([(new[column] - old[column]) / (new[0] - old[0]) for old, new in itertools.pairwise(samples)] for column in (1, 2))
    # After any write, archive_timeout ends the WAL segment, and its 16 MiB go to each replica.
    print(f"Idle: {median(cpu) / len(lab.NODES):.1%} of a core on each server; all servers send"
          f" {', '.join(f'{rate / 1000:.0f}' for rate in sent)} kB/s", flush=True)


def tuning(rounds):
    """pgbench's default transaction, with and without the parameters that `verify` suggests."""
    suggested = re.search(r"consider declaring { (.*) }", lab.matriarch("verify", MANIFEST, allowed=(0, 1))[1])[1]
    parameters = dict(pair.split(": ") for pair in suggested.split(", "))

    def configure(is_tuned):
        statements = [f"ALTER SYSTEM SET {name} = '{value}'" if is_tuned else f"ALTER SYSTEM RESET {name}" for name, value in parameters.items()]
        lab.matriarch("psql", MANIFEST, "--", *(f"--command={text}" for text in [*statements, "SELECT pg_reload_conf()", "CHECKPOINT"]))

    def transactions(is_tuned):
        configure(is_tuned)
        return float(re.search(r"tps = ([0-9.]+)", pgbench(lab.WRITE_PORT, "-n", "-c", "8", "-j", "2", "-T", "8"))[1])

    pgbench(lab.WRITE_PORT, "-i", "-q", "-s", "5")
    try:
        results = in_turns([lambda: transactions(True), lambda: transactions(False)], rounds)
    finally:
        configure(False)
    return report(f"Transactions with {suggested} against the defaults", "a second", results, TUNING_BAR, at_most=False)


def synchronous_commit(rounds):
    """What waiting for the synchronous standby costs. With `local`, a commit waits as in asynchronous mode."""
    def transactions(clients, mode):
        said = pgbench(lab.WRITE_PORT, "-n", "-c", str(clients), "-T", "5", settings=f"-c synchronous_commit={mode}")
        return float(re.search(r"tps = ([0-9.]+)", said)[1])

    pgbench(lab.WRITE_PORT, "-i", "-q", "-s", "8")
    for clients in (1, 8):
        ways = [functools.partial(transactions, clients, mode) for mode in ("on", "local")]
        report(f"Synchronous against asynchronous commits, pgbench -c {clients}", "a second", in_turns(ways, rounds), None)


def switchover(rounds):
    def pause(switch):
        name, node, standby = leader()
        with Writer(user="app", database="crm", password=lab.secrets()["APP_PASSWORD"]) as writer:
            switch(name, node, standby)
            leader()
            return writer.finish()["longest_pause"]

    def by_patroni(name, node, standby):
        lab.on_node(node, f"docker exec lab-{name}-1 patronictl switchover --force --leader {name} --candidate {standby}")

    results = in_turns([lambda: pause(lambda *_: lab.matriarch("switchover", "--yes", MANIFEST)),
                        lambda: pause(by_patroni)], rounds)
    return report("Write pause of a switchover against patronictl", "s", results, SWITCHOVER_BAR)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=11, help="of the plan")
    parser.add_argument("--runs", type=int, default=5, help="of the pooler and the switchover")
    parser.add_argument("--keep", action="store_true", help="use the cluster that is running, and leave it")
    parser.add_argument("--enforce", action="store_true", help="exit 1 when a bar is missed")
    chosen = parser.parse_args()
    reset = [os.path.join(lab.ROOT, "Tests/Lab/lab"), "reset", "three"]
    os.makedirs(lab.WORK, exist_ok=True)
    try:
        if not chosen.keep:
            subprocess.run(reset, check=True)
        lab.matriarch("apply", "--yes", MANIFEST)
        leader()
        idle()
        held = [plan(chosen.rounds), pooler(chosen.runs), tuning(chosen.runs), switchover(chosen.runs)]
        synchronous_commit(chosen.runs)
    finally:
        if not chosen.keep:
            subprocess.run(reset, check=True)
    return 1 if chosen.enforce and not all(held) else 0


if __name__ == "__main__":
    run_main(main)
