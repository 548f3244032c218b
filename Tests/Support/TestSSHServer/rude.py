"""An SSH server that is polite up to a stage, on a loopback port. Ends with its standard input.

    rude.py STAGE MANNER

Prints its port, its key and the key's fingerprint, then a line for each client that comes to the stage. From
there on that client never gets what it waits for:

    flood      what means nothing there, without end
    crumbs     the same in small pieces
    dribble    the same, a byte now and then
    silence    nothing
    hangup     nothing, and after a while the end of the connection

No connection gets more than 160 MiB or lasts longer than 60 seconds.
"""
import os
import socket
import struct
import sys
import threading
import time

import ssh

MOST_BYTES, MOST_SECONDS = 160 << 20, 60
# What Matriarch's commands write first.
MARK = b"matriarch-begins\n"


def meaningless(client, stage, manner):
    """Goes on as far as the stage, and returns what makes one more piece of nothing."""
    if stage == "greeting":
        return lambda: b"this server talks too much\r\n" * 1000
    client.greet()
    filling = b"x" * {"flood": 32_000, "crumbs": 16}.get(manner, 1)
    # A client forgets the one at once, and keeps the other, whose kind it does not know.
    ignored = bytes([2]) + ssh.string(filling) if manner == "flood" else bytes([192])
    if stage == "keys":
        return lambda: client.packet(ignored)
    client.exchange_keys()
    if stage == "login":
        return lambda: client.packet(bytes([53]) + ssh.string(filling) + ssh.string(b""))
    client.log_in()
    if stage == "channel":
        return lambda: client.packet(ignored)
    client.open_channel()
    client.start_command()
    output = bytes([94]) + client.channel
    errors = bytes([95]) + client.channel + struct.pack(">I", 1)
    client.send(output + ssh.string(MARK))
    client.send(errors + ssh.string(MARK))
    if stage == "output":
        return lambda: client.packet(output + ssh.string(filling))
    if stage == "errors":
        return lambda: client.packet(errors + ssh.string(filling))
    assert stage == "end"
    client.send(bytes([98]) + client.channel + ssh.string(b"exit-status") + bytes(5))
    client.send(bytes([96]) + client.channel)
    return lambda: client.packet(ignored)


def talk(connection, stage, manner):
    end = time.monotonic() + MOST_SECONDS
    connection.settimeout(MOST_SECONDS)
    try:
        piece = meaningless(ssh.Connection(connection), stage, manner)
        print("there", flush=True)
        sent = 0
        while manner in ("flood", "crumbs") and sent < MOST_BYTES and time.monotonic() < end:
            data = piece() if manner == "flood" else b"".join(piece() for _ in range(500))
            connection.sendall(data)
            sent += len(data)
        data = b""
        while manner == "dribble" and time.monotonic() < end:
            data = data or piece()
            connection.sendall(data[:1])
            data = data[1:]
            time.sleep(0.02)
        if manner == "silence":
            while time.monotonic() < end and connection.recv(1 << 16):
                pass
        elif manner == "hangup":
            time.sleep(1.5)
    except (OSError, struct.error):
        # The client has gone.
        pass
    finally:
        connection.close()


def serve(server, stage, manner):
    while True:
        client, _ = server.accept()
        threading.Thread(target=talk, args=(client, stage, manner), daemon=True).start()


listener = socket.create_server(("127.0.0.1", 0))
print(listener.getsockname()[1], ssh.PUBLIC_KEY, ssh.FINGERPRINT, flush=True)
threading.Thread(target=serve, args=(listener, *sys.argv[1:]), daemon=True).start()
sys.stdin.read()
os._exit(0)
