"""Just enough of an SSH server to be polite up to some stage: one kind of key, one cipher, and
whoever asks is logged in."""
import base64
import ctypes
import hashlib
import hmac
import os
import struct

CRYPTO = ctypes.CDLL("libcrypto.so.3")
for name in (
    "EVP_PKEY_new_raw_private_key", "EVP_PKEY_new_raw_public_key", "EVP_PKEY_CTX_new",
    "EVP_MD_CTX_new", "EVP_CIPHER_CTX_new", "EVP_aes_128_ctr",
):
    getattr(CRYPTO, name).restype = ctypes.c_void_p
X25519, ED25519 = 1034, 1087

KEXINIT = bytes([20]) + bytes(16) + b"".join(
    struct.pack(">I", len(names)) + names
    for names in (
        b"curve25519-sha256", b"ssh-ed25519", b"aes128-ctr", b"aes128-ctr", b"hmac-sha2-256",
        b"hmac-sha2-256", b"none", b"none", b"", b"",
    )
) + bytes(5)


def string(value):
    return struct.pack(">I", len(value)) + value


def strings(data):
    """The strings that `data` is made of."""
    while data:
        length = struct.unpack(">I", data[:4])[0]
        yield data[4:4 + length]
        data = data[4 + length:]


class Key:
    """A private key of 32 bytes."""

    def __init__(self, kind):
        self.handle = ctypes.c_void_p(
            CRYPTO.EVP_PKEY_new_raw_private_key(kind, None, os.urandom(32), 32))
        self.public = self.filled(32, CRYPTO.EVP_PKEY_get_raw_public_key, self.handle)

    @staticmethod
    def filled(size, function, context, *more):
        room = ctypes.create_string_buffer(size)
        length = ctypes.c_size_t(size)
        assert function(context, room, ctypes.byref(length), *more) == 1
        return room.raw

    def secret_with(self, public):
        other = ctypes.c_void_p(CRYPTO.EVP_PKEY_new_raw_public_key(X25519, None, public, 32))
        context = ctypes.c_void_p(CRYPTO.EVP_PKEY_CTX_new(self.handle, None))
        CRYPTO.EVP_PKEY_derive_init(context)
        CRYPTO.EVP_PKEY_derive_set_peer(context, other)
        return self.filled(32, CRYPTO.EVP_PKEY_derive, context)

    def sign(self, data):
        context = ctypes.c_void_p(CRYPTO.EVP_MD_CTX_new())
        CRYPTO.EVP_DigestSignInit(context, None, None, None, self.handle)
        return self.filled(64, CRYPTO.EVP_DigestSign, context, data, ctypes.c_size_t(len(data)))


HOST = Key(ED25519)
HOST_KEY = string(b"ssh-ed25519") + string(HOST.public)
PUBLIC_KEY = base64.b64encode(HOST_KEY).decode()
FINGERPRINT = "SHA256:" + base64.b64encode(hashlib.sha256(HOST_KEY).digest()).decode().rstrip("=")


class Direction:
    """What goes one way: plain at first, encrypted once it has keys."""

    def __init__(self):
        self.count = 0
        self.context = self.mac = None

    def begin(self, key, start, mac):
        self.context = ctypes.c_void_p(CRYPTO.EVP_CIPHER_CTX_new())
        cipher = ctypes.c_void_p(CRYPTO.EVP_aes_128_ctr())
        CRYPTO.EVP_EncryptInit_ex(self.context, cipher, None, key, start)
        self.mac = mac

    def pass_on(self, data):
        """Encrypts; in this mode that decrypts as well."""
        if not self.context:
            return data
        room, length = ctypes.create_string_buffer(len(data)), ctypes.c_int()
        CRYPTO.EVP_EncryptUpdate(self.context, room, ctypes.byref(length), data, len(data))
        return room.raw

    def seal(self, packet):
        self.count += 1
        if not self.mac:
            return b""
        return hmac.digest(self.mac, struct.pack(">I", self.count - 1) + packet, "sha256")


class Connection:
    """One client. Each step does what a server does, up to the client's next question."""

    def __init__(self, socket):
        self.socket = socket
        self.file = socket.makefile("rb")
        self.sent, self.received = Direction(), Direction()

    def packet(self, message):
        """The next packet; it has to be sent."""
        padding = 4 + -(9 + len(message)) % 16
        packet = struct.pack(">IB", 1 + len(message) + padding, padding) + message + bytes(padding)
        return self.sent.pass_on(packet) + self.sent.seal(packet)

    def send(self, message):
        self.socket.sendall(self.packet(message))

    def receive(self, kind):
        """The next message of a kind, without its first byte; the others are passed over."""
        while True:
            start = self.received.pass_on(self.file.read(16 if self.received.mac else 4))
            length = struct.unpack(">I", start[:4])[0]
            packet = start + self.received.pass_on(self.file.read(4 + length - len(start)))
            if self.received.seal(packet):
                self.file.read(32)
            if packet[5] == kind:
                return packet[6:4 + length - packet[4]]

    def greet(self):
        self.socket.sendall(b"SSH-2.0-rude\r\n")
        self.greeting = self.file.readline().rstrip()

    def exchange_keys(self):
        self.send(KEXINIT)
        wishes = bytes([20]) + self.receive(20)
        theirs = next(strings(self.receive(30)))
        ours = Key(X25519)
        secret = ours.secret_with(theirs).lstrip(b"\0")
        secret = string(b"\0" + secret if secret[0] > 127 else secret)
        parts = (self.greeting, b"SSH-2.0-rude", wishes, KEXINIT, HOST_KEY, theirs, ours.public)
        digest = hashlib.sha256(b"".join(map(string, parts)) + secret).digest()
        signature = string(b"ssh-ed25519") + string(HOST.sign(digest))
        self.send(bytes([31]) + string(HOST_KEY) + string(ours.public) + string(signature))
        self.send(bytes([21]))
        self.receive(21)

        def derived(letter):
            return hashlib.sha256(secret + digest + letter + digest).digest()

        self.received.begin(derived(b"C")[:16], derived(b"A")[:16], derived(b"E"))
        self.sent.begin(derived(b"D")[:16], derived(b"B")[:16], derived(b"F"))
        self.send(bytes([6]) + string(next(strings(self.receive(5)))))
        self.receive(50)

    def log_in(self):
        self.send(bytes([52]))
        self.wish = self.receive(90)

    def open_channel(self):
        """Opens one for a command. No port answers to a tunnel."""
        while True:
            end = 4 + struct.unpack(">I", self.wish[:4])[0]
            self.channel = self.wish[end:end + 4]
            if self.wish[4:end] == b"session":
                break
            self.send(bytes([92]) + self.channel + struct.pack(">I", 2) + bytes(8))
            self.wish = self.receive(90)
        self.send(bytes([91]) + self.channel + struct.pack(">III", 0, 1 << 21, 1 << 15))
        self.receive(98)

    def start_command(self):
        self.send(bytes([99]) + self.channel)
