#!/usr/bin/env python3
"""What 50 sessions and a writer notice while a member goes, comes back, and the leader dies.

`matriarch apply` takes a replica away and adds it again. Then the leader's container is killed. One
writer goes through HAProxy, another asks every member by itself until one takes its rows: the
pause of the first over that of the second is what HAProxy adds to Patroni's failover.
"""

import argparse
import json
import os
import sys
from dataclasses import dataclass

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab
from clients import Sessions, Writer, drop_writers_table
from measure import median, run_main, verdict

RATIO_BAR = 1.25


@dataclass(frozen=True)
class Run:
    """Sessions that still answered, of 50 each; pauses in seconds; confirmed rows that are gone."""

    leaders_after_removal: int
    leaders_after_addition: int
    replicas_after_addition: int
    replicas_after_failover: int
    pause: float
    direct: float
    lost: int

    @property
    def kept(self):
        return (self.leaders_after_removal, self.leaders_after_addition,
                self.replicas_after_addition, self.replicas_after_failover)


def scaled(replicas):
    lab.matriarch("apply", "--yes", lab.manifest_with(replicas=replicas))
    lab.settled(replicas + 1)


def change_members():
    """A replica goes and comes back; how many sessions are left on the members that stay."""
    with Sessions(lab.WRITE_PORT) as writes:
        scaled(1)
        after_removal = writes.finish()
    with Sessions(lab.WRITE_PORT) as writes, Sessions(lab.READ_PORT) as reads:
        scaled(2)
        return after_removal, writes.finish(), reads.finish()


def kill_leader():
    """Sessions of the replicas that are left, and what both writers noticed."""
    name, node = lab.leader()
    addresses, port = ",".join(lab.NODES.values()), lab.postgres_port()
    with Sessions(lab.READ_PORT) as reads, Writer() as proxied, Writer(addresses, port) as direct:
        lab.on_node(node, f"cd {lab.DIRECTORY} && docker compose kill {name}")
        lab.wait_for_another(name)
        # The old leader's return is no part of it.
        left = reads.finish()
        lab.on_node(node, f"cd {lab.DIRECTORY} && docker compose start {name}")
        lab.settled()
        return left, proxied.finish(), direct.finish()


def run():
    lab.settled()
    members = change_members()
    left, proxied, direct = kill_leader()
    return Run(*members, left, pause=proxied["longest_pause"], direct=direct["longest_pause"],
               lost=proxied["rows_lost"] + direct["rows_lost"])


def print_head():
    print(f"What {Sessions.COUNT} sessions a port and a writer notice")
    print(f"{'':8}{'sessions kept when a replica':>30}{'the leader is killed':>50}")
    print(f"{'run':8}{'goes':>10}{'comes: writes':>15}{'reads':>7}"
          f"{'reads kept':>14}{'pause':>9}{'without HAProxy':>18}{'ratio':>7}", flush=True)


def print_run(name, found):
    print(f"{name:8}{found.leaders_after_removal:10}{found.leaders_after_addition:15}"
          f"{found.replicas_after_addition:7}{found.replicas_after_failover:14}{found.pause:9.2f}"
          f"{found.direct:18.2f}{found.pause / found.direct:7.2f}", flush=True)


def report(runs):
    """Prints the bars; whether all are held."""
    ratio = median([run.pause / run.direct for run in runs])
    cut = sum(Sessions.COUNT - kept for run in runs for kept in run.kept)
    lost = sum(run.lost for run in runs)
    print(f"bar: no session of a member that stays is cut: {cut} were {verdict(cut == 0)}")
    print(f"bar: through HAProxy at most {RATIO_BAR} of the pause without it, median: {ratio:.2f} "
          f"{verdict(ratio <= RATIO_BAR)}")
    print(f"bar: no confirmed row lost: {lost} {verdict(lost == 0)}")
    return cut == 0 and ratio <= RATIO_BAR and lost == 0


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--enforce", action="store_true", help="exit 1 when a bar is missed")
    chosen = parser.parse_args()
    if chosen.runs < 1:
        parser.error("--runs: at least 1")
    os.makedirs(lab.WORK, mode=0o700, exist_ok=True)
    lab.converge(lab.MANIFEST)
    print_head()
    runs = []
    try:
        for number in range(chosen.runs):
            runs.append(run())
            print_run(str(number + 1), runs[-1])
    finally:
        lab.converge(lab.MANIFEST)
        drop_writers_table()
    with open(os.path.join(lab.WORK, "failover.json"), "w") as file:
        json.dump(list(map(vars, runs)), file, indent=1)
    kept = report(runs)
    return 1 if chosen.enforce and not kept else 0


if __name__ == "__main__":
    run_main(main)
