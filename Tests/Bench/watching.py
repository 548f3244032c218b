#!/usr/bin/env python3
"""One controller for many clusters: its memory, and what a round takes.

The lab has one cluster. So each manifest has a name of its own, and reaches the same servers by other names.
Each look is a whole one. Its plan is blocked, as the members have another cluster's name. Only the last
manifest is the lab's own, with another image: a plan with steps takes most memory.
"""

import argparse
import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import time
import urllib.request

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import lab
from measure import BenchError, run_main, verdict

PLACE = "127.0.0.1:9817"
# By the number of clusters.
MEMORY_BARS = {10: 64 << 20}
# Memory that grows from round to round shows only after several of them.
ROUNDS = {10: 12}
ROOM = 1 << 30
ROUND_BAR = 300


def fleet(count):
    """A folder of manifests, and the hosts file that knows their servers."""
    folder = os.path.join(lab.WORK, "fleet")
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(folder)
    with open(lab.MANIFEST) as file:
        text = file.read().replace("../Tests/Lab/.state", lab.STATE)
    names = []
    with open(f"{lab.STATE}/known_hosts") as file:
        known = file.read().splitlines()
    for number in range(count - 1):
        own = text.replace("\nname: lab\n", f"\nname: cluster-{number}\n").replace(f"{lab.STATE}/known_hosts", f"{folder}/keys-{number}")
        keys = []
        for node, address in lab.NODES.items():
            name = f"{node}.cluster-{number}.test"
            own = own.replace(f"address: {address}", f"address: {name}\n    privateAddress: {address}")
            names.append(f"{address} {name}\n")
            keys += [f"{name} {line.split(None, 1)[1]}\n" for line in known if address in line.split()[0].split(",")]
        for name, content in (f"cluster-{number}.yaml", own), (f"keys-{number}", "".join(keys)):
            with open(f"{folder}/{name}", "w") as file:
                file.write(content)
    with open(f"{folder}/lab.yaml", "w") as file:
        file.write(text.replace(*lab.IMAGES))
    with open(f"{folder}/hosts", "w") as file:
        file.write("127.0.0.1 localhost\n" + "".join(names))
    return folder


def metrics(pattern):
    """The lines of the metrics that begin so."""
    try:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        return re.findall(f"(?m)^matriarch_{pattern}.*", opener.open(f"http://{PLACE}/metrics").read().decode())
    except OSError:
        return []


@contextlib.contextmanager
def memory_limit(size):
    """A cgroup as a container or systemd's MemoryMax makes it: the file by which a process joins."""
    group, settings = "/sys/fs/cgroup/memory/matriarch-bench", {"limit_in_bytes": size, "swappiness": 0}
    if not os.path.isdir(os.path.dirname(group)):
        group, settings = "/sys/fs/cgroup/matriarch-bench", {"max": size, "swap.max": 0}
    os.makedirs(group, exist_ok=True)
    try:
        for name, value in settings.items():
            with open(f"{group}/memory.{name}", "w") as file:
                file.write(str(value))
        yield f"{group}/cgroup.procs"
    finally:
        os.rmdir(group)


def uncached(folder):
    """Copies of the program and of all its libraries, as words that start it. Pages count for the group that
    reads them first, and others have read the system's own."""
    folder += "/program"
    os.mkdir(folder)
    # It loads libcurl when it needs it.
    listed = subprocess.check_output(["ldd", lab.PROGRAM], env={"LD_PRELOAD": "libcurl.so.4"}, text=True)
    *libraries, loader = sorted(re.findall(r"(/\S+) \(0x", listed), key=lambda path: "/ld-" in path)
    for path in lab.PROGRAM, loader, *libraries:
        with open(shutil.copy(path, folder), "rb") as file:
            os.fsync(file)
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    return [f"{folder}/{os.path.basename(loader)}", "--library-path", folder, f"{folder}/matriarch"]


def measure(count, group):
    folder, rounds = fleet(count), ROUNDS.get(count, 1)
    with open(f"{folder}/policy", "w") as file:
        file.write(f"apiVersion: matriarch/v1\nkind: Policy\nevery: {'10s' if rounds > 1 else '1h'}\n")
    words = [*uncached(folder), "watch", folder, "--listen", PLACE, "--state", f"{folder}/state", "--policy", f"{folder}/policy"]
    start = time.monotonic()
    with open(f"{folder}/log", "w") as log:
        process = subprocess.Popen(
            ["unshare", "--mount", "sh", "-ec", f'mount --bind "$0" /etc/hosts; echo $$ >{group}; exec "$@"',
             f"{folder}/hosts", *words],
            env=dict(os.environ, **lab.secrets()), stdout=log, stderr=log)
    try:
        # Each observation of a cluster changes its timestamp, and so adds a line.
        looks, wall = set(), None
        while len(looks) < count * rounds:
            if process.poll() == -signal.SIGKILL:
                return None
            if process.poll() is not None or time.monotonic() - start > (60 + 3 * count) * rounds:
                raise BenchError(f"not all clusters were looked at; see {folder}/log")
            time.sleep(count / 60)
            looks.update(metrics("watch_look_timestamp_seconds{"))
            if wall is None and len(looks) >= count:
                wall = time.monotonic() - start
        with open(f"/proc/{process.pid}/stat") as file:
            cpu = sum(map(int, file.read().split()[13:15])) / os.sysconf("SC_CLK_TCK")
        with open(f"/proc/{process.pid}/status") as file:
            peak, now = (int(size) / 1024 for size in re.findall(r"(?:VmHWM|RssAnon):\s+(\d+)", file.read()))
        return wall, cpu / rounds, now, peak, len(metrics("healthy{.* 1$"))
    finally:
        process.terminate()
        process.wait()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clusters", type=int, nargs="+", default=[10, 300])
    parser.add_argument("--enforce", action="store_true")
    chosen = parser.parse_args()
    lab.converge(lab.MANIFEST)
    print("A round of matriarch watch; the servers share the two cores with it")
    kept = True
    for count in chosen.clusters:
        # With room, the kernel leaves it pages of its files that it does not need.
        for limit in sorted({MEMORY_BARS.get(count, ROOM), ROOM}):
            with memory_limit(limit) as group:
                figures = measure(count, group)
            holds = figures is not None and figures[0] <= ROUND_BAR and figures[3] <= limit / 2**20
            holds = holds and (count not in MEMORY_BARS or figures[4] == count)
            kept = kept and holds
            told = "{:.0f} s, of them {:.1f} s of its own processor time; {:.0f} MiB of its own, {:.0f} MiB at most with its files;" \
                " {} seen as healthy".format(*figures) if figures else "killed"
            print(f"{count:4} clusters under a limit of {limit >> 20} MiB: {told} {verdict(holds)}")
    return 1 if chosen.enforce and not kept else 0


if __name__ == "__main__":
    run_main(main)
