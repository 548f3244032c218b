"""An ssh-agent for what a machine without a person and without hardware cannot do.
Prints a line when it listens, and ends with its standard input.

    agent.py SOCKET slow REAL SECONDS   as the agent at REAL, whose user confirms each signature so late
    agent.py SOCKET token KEY           holds a security key, made of the Ed25519 key of a PEM file;
                                        prints its line for authorized_keys
"""
import base64
import hashlib
import os
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time

TYPE = b"sk-ssh-ed25519@openssh.com"
APPLICATION = b"ssh:"
LIST, SIGN = 11, 13


def string(data):
    return struct.pack(">I", len(data)) + data


def message(connection):
    """The next one, without its length; empty at the end."""
    data = b""
    while len(data) < 4 or len(data) < 4 + struct.unpack(">I", data[:4])[0]:
        more = connection.recv(65536)
        if not more:
            return b""
        data += more
    return data[4:]


def relay(request, real, seconds):
    if request[0] == SIGN:
        time.sleep(float(seconds))
    with socket.socket(socket.AF_UNIX) as agent:
        agent.connect(real)
        agent.sendall(string(request))
        return message(agent)


class Token:
    def __init__(self, key):
        self.key = key
        der = subprocess.run(["openssl", "pkey", "-in", key, "-pubout", "-outform", "DER"],
                             stdout=subprocess.PIPE, check=True).stdout
        self.blob = string(TYPE) + string(der[-32:]) + string(APPLICATION)

    def answer(self, request):
        if request[0] == LIST:
            return b"\x0c" + struct.pack(">I", 1) + string(self.blob) + string(b"token")
        if request[0] != SIGN:
            return b"\x05"
        start = 5 + len(self.blob)
        length = struct.unpack(">I", request[start:start + 4])[0]
        data = request[start + 4:start + 4 + length]
        touched = b"\x01" + struct.pack(">I", 7)
        signed = hashlib.sha256(APPLICATION).digest() + touched + hashlib.sha256(data).digest()
        with tempfile.NamedTemporaryFile() as file:
            file.write(signed)
            file.flush()
            signature = subprocess.run(
                ["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", self.key, "-in", file.name],
                stdout=subprocess.PIPE, check=True).stdout
        return b"\x0e" + string(string(TYPE) + string(signature) + touched)


def serve(connection, answer):
    with connection:
        while request := message(connection):
            connection.sendall(string(answer(request)))


def main(path, kind, *arguments):
    if kind == "slow":
        answer, line = lambda request: relay(request, *arguments), "ready"
    else:
        token = Token(*arguments)
        answer = token.answer
        line = TYPE.decode() + " " + base64.b64encode(token.blob).decode()
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(path)
    listener.listen()
    print(line, flush=True)

    def end():
        sys.stdin.read()
        os._exit(0)

    threading.Thread(target=end, daemon=True).start()
    while True:
        connection, _ = listener.accept()
        threading.Thread(target=serve, args=(connection, answer), daemon=True).start()


main(*sys.argv[1:])
