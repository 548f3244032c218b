#!/usr/bin/python3
"""listen.py COMMAND…: runs the command, and listens meanwhile to what the lab's servers send each other.

Prints a line for each port: how many packets had data, and how many of these had readable text. TLS has a name or two
in its greeting, and no more.
"""

import collections
import re
import socket
import struct
import subprocess
import sys
import time

SERVERS = {socket.inet_aton(f"172.30.0.{number}") for number in (11, 12, 13, 14)}
PORTS = {2379, 2380, 5000, 5001, 5433, 6432, 6433, 7000, 8008}
# HTTP, Postgres' login and statements, and the keys of Patroni in etcd's log.
READABLE = re.compile(rb"HTTP/1\.[01]|user\0[a-z]|SELECT |/service/")


def main():
    def docker(*words):
        return subprocess.run(["docker", *words], check=True, capture_output=True, text=True).stdout

    bridge = "br-" + docker("network", "inspect", "-f", "{{.Id}}", "matriarch-lab")[:12]
    listener = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM)
    listener.bind((bridge, 3))
    # PACKET_ADD_MEMBERSHIP with PACKET_MR_PROMISC: a bridge shows only its own packets without.
    listener.setsockopt(263, 1, struct.pack("iHH8s", socket.if_nametoindex(bridge), 1, 0, b""))
    listener.settimeout(0.2)
    seen, readable = collections.Counter(), collections.Counter()
    command = subprocess.Popen(sys.argv[1:], stdout=sys.stderr)
    late = time.monotonic() + 300
    while command.poll() is None and time.monotonic() < late:
        try:
            packet = listener.recv(1 << 16)
        except TimeoutError:
            continue
        if packet[0] != 0x45 or packet[9] != 6 or not {packet[12:16], packet[16:20]} <= SERVERS:
            continue
        data = packet[20 + (packet[32] >> 4) * 4:]
        for port in PORTS.intersection(struct.unpack("!HH", packet[20:24])) if data else ():
            seen[port] += 1
            if READABLE.search(data):
                readable[port] += 1
                if readable[port] == 1:
                    sender = socket.inet_ntoa(packet[12:16])
                    print(f"first readable at {port}, from {sender}: {data[:80]}", file=sys.stderr)
    for port in sorted(seen):
        print(f"port {port}: packets {seen[port]}, readable {readable[port]}")
    return command.wait()


if __name__ == "__main__":
    sys.exit(main())
