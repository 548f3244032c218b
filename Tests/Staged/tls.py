"""The certificates that an apply leaves on the servers of a manifest with `tls: { ca: managed }`.

The CA's key is derived from its secret as the program derives it, so a plan accepts what is issued here.
"""

import hashlib
import ipaddress
import re
import ssl
import subprocess
import time

# One time for all certificates, because a plan groups those that expire in the same second.
NOW, DAY = time.time(), 86400

# `openssl ca` is the only command that sets both dates of a certificate in every version of OpenSSL.
CONFIGURATION = """
[ca]
default_ca = own
[own]
database = index
serial = serial
policy = policy
unique_subject = no
[policy]
commonName = supplied
[extensions]
{extensions}
"""


class Authority:
    """The managed CA of a cluster. It keeps its files in `folder`."""

    def __init__(self, cluster, secret, folder):
        self.cluster, self.folder = cluster, folder
        folder.mkdir(parents=True)
        (folder / "index").touch()
        salt = f"authority of {cluster}".encode()
        seed = hashlib.scrypt(secret.encode(), salt=salt, n=2048, r=8, p=1, dklen=32)
        number = bytes([seed[0] & 0x7F]) + seed[1:]
        key = bytes.fromhex("30310201010420") + number + bytes.fromhex("a00a06082a8648ce3d030107")
        self.openssl("ec -inform DER -out ca.key", key)
        public = self.openssl("pkey -in ca.key -pubout -outform DER")
        self.identifier = hashlib.sha256(public).hexdigest()[:32]
        extensions = [
            "basicConstraints = critical,CA:TRUE,pathlen:0",
            "keyUsage = critical,keyCertSign,cRLSign",
            "subjectKeyIdentifier = hash",
        ]
        request = self.openssl("req -new -key ca.key -subj", last=f"/CN=Matriarch authority of {cluster}")
        self.certificate = self.sign(request, extensions, 1577836800, 4102444799, "-selfsign")
        (folder / "ca.crt").write_text(self.certificate)

    def openssl(self, words, given=b"", last=None):
        command = ["openssl", *words.split(), *([last] if last else [])]
        return subprocess.run(command, input=given, cwd=self.folder, capture_output=True, check=True).stdout

    def sign(self, request, extensions, begins, ends, signer="-cert ca.crt"):
        (self.folder / "ca.cnf").write_text(CONFIGURATION.format(extensions="\n".join(extensions)))
        (self.folder / "request").write_bytes(request)
        start, end = (time.strftime("%Y%m%d%H%M%SZ", time.gmtime(moment)) for moment in (begins, ends))
        return self.openssl(
            f"ca -batch -config ca.cnf -extensions extensions {signer} -keyfile ca.key -in request -md sha256"
            f" -notext -rand_serial -outdir . -startdate {start} -enddate {end}"
        ).decode()

    def issue(self, holder, names, ends):
        """A certificate of 90 days with its key: a server's for `names`, or a client's if there are none."""
        request = self.openssl(
            f"req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -subj /CN={holder}"
        )
        extensions = [
            "keyUsage = critical,digitalSignature",
            "authorityKeyIdentifier = keyid",
            f"extendedKeyUsage = {'serverAuth' if names else 'clientAuth'}",
        ]
        if names:
            extensions.append("subjectAltName = " + ",".join(map(alternative_name, names)))
        return self.sign(request, extensions, ends - 90 * DAY, ends) + (self.folder / "key").read_text()

    def named_in(self, text):
        """A rendered file with the CA's identifier, which `render` cannot know without the secret."""
        text = text.replace("authority to come", f"authority {self.identifier[:8]}")
        # HAProxy's file ends with a digest of its settings.
        settings, found, rest = text.partition("\n# Which configuration is loaded")
        revision = "configuration-" + hashlib.sha256(settings.encode()).hexdigest()[:12]
        return settings + found + re.sub(r"configuration-\w+", revision, rest)

    def files(self, manifest, node, days):
        """(mode, text) by path in the project's directory. The server's certificates expire in `days`."""
        ends = int(NOW + days * DAY)
        server = self.issue(node, names_of(manifest, node), ends)
        files = {f"trust/{name}.crt": (0o644, self.certificate) for name in ("authority", "signers", "members")}
        files |= {"tls/server.pem": (0o400, server), "tls/client.pem": (0o400, self.issue(node, [], ends))}
        for part, mode in (("haproxy", 0o400), ("pooler", 0o600)):
            if node in manifest.get(part, {}).get("nodes", []):
                files |= {f"{part}/server.pem": (mode, server), f"{part}/authority.crt": (0o644, self.certificate)}
        files["root-only/certificates.txt"] = (0o600, "")
        head = f"# Written by Matriarch for cluster {self.cluster}.\n"
        return {path: (mode, head + text) for path, (mode, text) in files.items()}


def alternative_name(name):
    try:
        return f"IP:{ipaddress.ip_address(name)}"
    except ValueError:
        return f"DNS:{name}"


def names_of(manifest, node):
    """The names in a server's certificate: its own, those of the proxies, and `tls.names`."""
    nodes = {node, *manifest.get("haproxy", {}).get("nodes", []), *manifest.get("pooler", {}).get("nodes", [])}
    addresses = {manifest["nodes"][n].get(key) for n in nodes for key in ("address", "privateAddress")} - {None}
    return sorted({"localhost", "127.0.0.1", "haproxy", "pooler", *addresses, *manifest["tls"].get("names", [])})


def context(folder, needs_client):
    """How a program serves HTTPS with the files in a project's directory."""
    made = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    made.load_cert_chain(folder / "server.pem")
    if needs_client:
        made.verify_mode = ssl.CERT_REQUIRED
        made.load_verify_locations(folder.parent / "trust/signers.crt")
    return made
