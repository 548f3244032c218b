#!/usr/bin/env python3
"""A plan with nothing to change against one `ssh HOST true`, with 100 ms between this machine and the servers.

It measures the cluster that `Tests/Lab/regions prepare create` leaves, which has every feature on.
"""

import argparse
import os
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab  # noqa: E402
from measure import median, run_main, verdict  # noqa: E402

BAR = 1.5
LAB = os.path.join(lab.ROOT, "Tests/Lab")
MANIFEST = os.path.join(lab.STATE, "regions/cluster.yaml")


def timed(*command):
    began = time.monotonic()
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                   env=dict(os.environ, MATRIARCH=lab.PROGRAM))
    return time.monotonic() - began


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, default=11)
    parser.add_argument("--keep", action="store_true", help="use the cluster that is running, and leave it")
    parser.add_argument("--enforce", action="store_true", help="exit 1 when the bar is missed")
    chosen = parser.parse_args()
    try:
        if not chosen.keep:
            timed(f"{LAB}/regions", "prepare", "create")
        timed(f"{LAB}/lab", "delay", "30,100,150", "--operator", "100")
        rounds = [(timed(f"{LAB}/as-user", lab.PROGRAM, "plan", MANIFEST, "--detailed-exitcode"),
                   timed(f"{LAB}/as-user", "ssh", "203.0.113.11", "true")) for _ in range(chosen.rounds)]
    finally:
        timed(f"{LAB}/lab", *(("delay", "30,100,150") if chosen.keep else ("down", "regions")))
    plan, ssh = (median(times) for times in zip(*rounds, strict=True))
    ratio = median([ours / theirs for ours, theirs in rounds])
    print(f"100 ms away: matriarch plan {plan:.2f} s, ssh HOST true {ssh:.2f} s ({ratio:.2f} times)")
    print(f"bar: at most {BAR} times {verdict(ratio <= BAR)}")
    return 1 if chosen.enforce and ratio > BAR else 0


if __name__ == "__main__":
    run_main(main)
