#!/usr/bin/python3
"""Delays and drops packets between the lab's servers, because not every kernel has netem.

regions.sh redirects the servers' packets into a TAP device that is a port of their bridge. This program reads each
frame from that device, and writes it back when its time has come.
"""

import argparse
import fcntl
import heapq
import itertools
import os
import random
import select
import socket
import struct
import time

TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x0002, 0x1000


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("device")
    parser.add_argument("paths", nargs="+", metavar="FROM,TO,MILLISECONDS")
    parser.add_argument("--loss", type=float, default=0, metavar="PERCENT")
    parser.add_argument("--mtu", type=int, default=1500, help="silently drop larger packets between servers")
    chosen = parser.parse_args()
    delays = {}
    for path in chosen.paths:
        source, target, milliseconds = path.split(",")
        delays[socket.inet_aton(source) + socket.inet_aton(target)] = float(milliseconds) / 1000
    device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", chosen.device.encode(), IFF_TAP | IFF_NO_PI))
    waiting, numbers = [], itertools.count()
    while True:
        select.select([device], [], [], max(0, waiting[0][0] - time.monotonic()) if waiting else None)
        try:
            for _ in range(64):
                frame = os.read(device, 2048)
                delay = delays.get(frame[26:34])
                # Only paths between servers are listed in both directions.
                fits = len(frame) - 14 <= chosen.mtu or frame[30:34] + frame[26:30] not in delays
                if delay is not None and fits and random.random() * 100 >= chosen.loss:
                    heapq.heappush(waiting, (time.monotonic() + delay, next(numbers), frame))
        except BlockingIOError:
            pass
        while waiting and waiting[0][0] <= time.monotonic():
            os.write(device, heapq.heappop(waiting)[2])


if __name__ == "__main__":
    main()
