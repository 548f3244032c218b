"""The S3 store of the look-alike of WAL-G, and its messages, worded as by the real one."""

import _socket
import hashlib
import hmac
import os
import sys
import time

from walg_codec import Failure, decrypt, encrypt, key, pack, unpack


class Missing(Failure):
    """There is no such object."""


def tell(level, text):
    if isinstance(text, OSError):
        text = f"{text.filename}: {(text.strerror or '').lower()}"
    now = time.strftime("%Y/%m/%d %H:%M:%S.000000")
    print(f"{level}: {now} {text}", file=sys.stderr, flush=True)


def moment(seconds=None):
    """As Go writes times."""
    seconds = time.time() if seconds is None else seconds
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(seconds)) + f"{seconds % 1:.6f}Z"[1:]


def wal_size():
    """Of a file of the log, in bytes."""
    return int(os.environ.get("WALG_PG_WAL_SIZE") or 16) << 20


def place(name):
    """Timeline and number of a file of the log."""
    return int(name[:8], 16), int(name[8:16], 16) * ((4 << 30) // wal_size()) + int(name[16:24], 16)


def file_name(timeline, file):
    high, low = divmod(file, (4 << 30) // wal_size())
    return f"{timeline:08X}{high:08X}{low:08X}"


def file_after(name):
    timeline, file = place(name)
    return file_name(timeline, file + 1)


def refusal(reply):
    """The code and message of an answer that refuses, and whether another try may help."""
    status, body = reply
    text = {tag: body.partition(f"<{tag}>".encode())[2].partition(b"<")[0].decode()
            for tag in ("Code", "Message")}
    names = {403: "Forbidden", 404: "NotFound"}
    code = text["Code"] or names.get(status, "InternalError")
    return code, text["Message"] or code, status >= 500


class Store:
    """One folder of a bucket, as the environment names it."""

    def __init__(self):
        where = os.environ.get("WALG_S3_PREFIX", "")
        if not where.startswith("s3://"):
            raise Failure("Failed to find any configured storage")
        self.bucket, _, path = where[5:].partition("/")
        self.root = path.strip("/") + "/" if path.strip("/") else ""
        self.region = os.environ.get("AWS_REGION") or "us-east-1"
        endpoint = os.environ.get("AWS_ENDPOINT") or f"https://s3.{self.region}.amazonaws.com"
        scheme, _, self.host = endpoint.rstrip("/").partition("://")
        self.is_secure = scheme == "https"
        self.folder = "/"
        if os.environ.get("AWS_S3_FORCE_PATH_STYLE", "").lower() == "true":
            self.folder = f"/{self.bucket}/"
        else:
            self.host = f"{self.bucket}.{self.host}"
        self.key = key()

    # Requests

    def request(self, method, name="", body=b"", query="", **headers):
        """The body of the answer. Tries again where that may help, as the real one does."""
        path = "".join(c if c.isascii() and (c.isalnum() or c in "-_.~/") else
                       "".join(f"%{byte:02X}" for byte in c.encode()) for c in self.folder + name)
        path = path.rstrip("/") if not name else path
        # The real one would ask the cloud for the server's role. This one asks nobody.
        if not os.environ.get("AWS_ACCESS_KEY_ID"):
            raise Failure("NoCredentialProviders: no valid providers in chain. Deprecated.")
        tries = int(os.environ.get("WALG_S3_MAX_RETRIES") or 15)
        for number in range(tries + 1):
            if number:
                time.sleep(min(0.03 * 2 ** number, 0.9))
            try:
                reply = self.exchange(method, path or "/", query, body, headers)
            except OSError as error:
                if hasattr(error, "verify_code"):
                    raise Failure("RequestError: send request failed\ncaused by: tls: failed to verify"
                                  " certificate: x509: certificate signed by unknown authority") from error
                reason = ("RequestError: send request failed\ncaused by: "
                          f"{method} \"{self.host}{path}\": dial tcp: {error.strerror or error}")
                continue
            if reply[0] < 300:
                return reply[1]
            code, message, may_help = refusal(reply)
            reason = f"{code}: {message}\n\tstatus code: {reply[0]}, request id: , host id: "
            if not may_help:
                raise (Missing if code in ("NoSuchKey", "NotFound") else Failure)(reason)
        raise Failure(reason)

    def exchange(self, method, path, query, body, headers):
        now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        digest = hashlib.sha256(body).hexdigest()
        headers = {"host": self.host, "x-amz-content-sha256": digest, "x-amz-date": now,
                   **{name.replace("_", "-"): value for name, value in headers.items()}}
        names = ";".join(sorted(headers))
        canonical = "\n".join([method, path, query,
                               *(f"{name}:{headers[name]}" for name in sorted(headers)),
                               "", names, digest])
        scope = f"{now[:8]}/{self.region}/s3/aws4_request"
        signature = ("AWS4" + os.environ.get("AWS_SECRET_ACCESS_KEY", "")).encode()
        for part in (*scope.split("/"), "\n".join(
                ["AWS4-HMAC-SHA256", now, scope, hashlib.sha256(canonical.encode()).hexdigest()])):
            signature = hmac.digest(signature, part.encode(), "sha256")
        headers["authorization"] = (
            f"AWS4-HMAC-SHA256 Credential={os.environ.get('AWS_ACCESS_KEY_ID', '')}/{scope},"
            f" SignedHeaders={names}, Signature={signature.hex()}")
        headers["content-length"] = len(body)
        # By version 1.0 the answer comes in one piece, and its end is the connection's.
        head = "".join([f"{method} {path}{'?' + query if query else ''} HTTP/1.0\r\n",
                        *(f"{name}: {value}\r\n" for name, value in headers.items()), "\r\n"])
        connection = self.connect()
        try:
            connection.sendall(head.encode() + body)
            answer = b"".join(iter(lambda: connection.recv(1 << 20), b""))
        finally:
            connection.close()
        head, _, content = answer.partition(b"\r\n\r\n")
        length = head.lower().partition(b"content-length:")[2].split()[:1]
        if not head or length and method != "HEAD" and int(length[0]) != len(content):
            raise OSError("unexpected EOF")
        return int(head.split()[1]), content

    def connect(self):
        name, _, port = self.host.partition(":")
        if self.is_secure:
            import socket
            import ssl
            context = ssl.create_default_context(cafile=os.environ.get("WALG_S3_CA_CERT_FILE"))
            return context.wrap_socket(
                socket.create_connection((name, int(port or 443))), server_hostname=name)
        # The module `socket` takes as long to load as all others together.
        family, *_, address = _socket.getaddrinfo(name, int(port or 80), 0, _socket.SOCK_STREAM)[0]
        connection = _socket.socket(family, _socket.SOCK_STREAM)
        connection.connect(address)
        return connection

    # Objects

    def has(self, name):
        """Such a question has no body in its answer: a bucket that is gone has no object either."""
        try:
            self.request("HEAD", self.root + name)
        except Missing:
            return False
        except Failure as error:
            raise Failure('check file for existence in "default": failed to check s3 object'
                          f" '{self.root}{name}' existence: {error}") from error
        return True

    def get(self, name):
        """An object as it is."""
        try:
            return self.request("GET", self.root + name)
        except Missing as error:
            raise Missing(f"object '{self.root}{name}' not found in storage") from error
        except Failure as error:
            raise Failure(f"failed to read object: '{self.root}{name}' from S3: {error}") from error

    def put(self, name, data):
        time.sleep(len(data) / float(os.environ.get("WALG_NETWORK_RATE_LIMIT") or "inf"))
        lock = {}
        if seconds := os.environ.get("S3_RETENTION_PERIOD"):
            lock = {"x_amz_object_lock_mode": os.environ.get("S3_RETENTION_MODE") or "GOVERNANCE",
                    "x_amz_object_lock_retain_until_date": moment(time.time() + int(seconds))}
        try:
            self.request("PUT", self.root + name, data, **lock)
        except Failure as error:
            raise Failure(f"failed to upload '{self.root}{name}' to bucket '{self.bucket}': {error}"
                          ) from error
        return len(data)

    def read(self, name):
        """An object decrypted and decompressed."""
        return unpack(decrypt(self.get(name), self.key))

    def write(self, name, data):
        """Compresses and encrypts. Answers with what it takes in the store."""
        return self.put(name, encrypt(pack(data), self.key))

    def list(self, folder="", recursive=False):
        """Folders, and objects as (name, time, size). All names are without that of the folder."""
        import xml.etree.ElementTree as xml
        prefix = self.root + folder.strip("/") + "/" if folder.strip("/") else self.root
        folders, objects, token = [], [], ""
        while True:
            query = "&".join([*([f"continuation-token={quoted(token)}"] if token else []),
                              *([] if recursive else ["delimiter=%2F"]),
                              "list-type=2", f"prefix={quoted(prefix)}"])
            try:
                page = xml.fromstring(self.request("GET", query=query))
            except Missing:
                return [], []
            except Failure as error:
                raise Failure(f"failed to list s3 folder: '{prefix}': {error}") from error
            space = page.tag.partition("}")[0] + "}" if "}" in page.tag else ""
            for entry in page.iter(space + "CommonPrefixes"):
                folders.append(entry.findtext(space + "Prefix")[len(prefix):])
            for entry in page.iter(space + "Contents"):
                values = [entry.findtext(space + tag) for tag in ("Key", "LastModified", "Size")]
                if values[0] != prefix:
                    objects.append((values[0][len(prefix):], values[1], int(values[2])))
            token = page.findtext(space + "NextContinuationToken")
            if not token:
                return folders, objects

    def delete(self, names):
        import base64
        from xml.sax.saxutils import escape
        for first in range(0, len(names), 1000):
            entries = "".join(f"<Object><Key>{escape(self.root + name)}</Key></Object>"
                              for name in names[first:first + 1000])
            body = f"<Delete>{entries}</Delete>".encode()
            checksum = base64.b64encode(hashlib.md5(body).digest()).decode()
            self.request("POST", "", body, "delete=", content_md5=checksum)


def quoted(text):
    from urllib.parse import quote
    return quote(text, safe="-_.~")
