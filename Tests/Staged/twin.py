#!/usr/bin/python3
"""twin.py WORLD.yaml -- COMMAND…: runs COMMAND in front of servers that WORLD.yaml describes.

A server is a real sshd, with a docker client that answers as docker would. Patroni, etcd and
HAProxy's statistics answer over HTTP. All live in namespaces of their own that have nothing but a
loopback, and end with COMMAND. They answer looks only: what would change a container is refused.
In COMMAND `matriarch` is the program that $MATRIARCH names.

WORLD.yaml, of which every part may be left out:

    applied: cluster.yaml      what an apply of this manifest left on its nodes; all is well there
    servers:                   servers that somebody made by hand, or more about those of `applied`
      a:
        address: 192.0.2.1
        private: 10.0.0.1
        listens: { postgres: ["0.0.0.0:5432"] }   programs outside docker, and where
        names: [db.example]    other names that lead there
        silent: true           nothing answers at its SSH port
        shell: /usr/bin/fish   the login shell of its users
        rests: 600             it is marked as in maintenance, for so many seconds
        projects:              compose files by their project's name, each brought up in /opt/NAME; one of
                               the project of `applied` was brought up after that
          shop: { services: { postgres-1: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } } }
        containers:            how the containers of its projects are, where they do not just run
          postgres-1: { state: exited, exit: 137, restarts: 3, health: unhealthy }
          postgres-3: { state: gone }    only its volumes are there; `lost`: nor are they
          rest: { oom: true }    the kernel killed a process of it that ran out of memory
          auth: { logs: [ready, "GET / 200"] }               lines of its log
          haproxy: { tried: { memory: (not set) → 1GiB } }   what an apply could not change
          postgres-2:
            state: exited
            ended: 600             seconds ago by the server's own clock
            data: { timeline: 2, branch: 1 0/3000060, end: 0/5000060 }   what its files say
    patroni:
      leader: postgres-1       `nobody`: none leads
      pause: true
      history: [postgres-9]    who led before, the oldest first
      every: 360               for so many seconds each
      version: 4.0.4           and `server: 170005`, Postgres' own
      config: { ttl: 30 }      on top of what is usual and of the manifest's
      members:                 fields of GET /patroni; `listed`: of its line in GET /cluster
        postgres-2: { quorum_standby: true, listed: { role: quorum_standby } }
        postgres-3: { says: "[<9 times {},>{}]" }   whatever it is asked; compose files may have such texts
    etcd: { alarm: NOSPACE }   or another `reason` why /health says no
    login: rsa certificate     what logs in, in place of an Ed25519 key: `security key` works too
    docker:
      compose: 2.32.1
      api: 1.60                docker refuses requests that name no version of its API; this is its newest
      shm: 128M                `default-shm-size` of daemon.json
      limits: false            the kernel has none of memory, so that docker keeps none
      proxies: { httpProxy: "http://192.0.2.9:3128" }   of the login's ~/.docker/config.json
      copies: "refused no route"   what a member says that tries to copy the leader
      databases: [shop, postgres]  those of every member, the largest first
      activity:                what a member's Postgres is busy with, as it says it
        postgres-1: '{"copies": 1}'
      entrypoint: { PGUSER_STANDBY: replicator }   what members' own entrypoints set
      registry: { "registry.example/web:1.4": old }   images whose digest it tells, made of that word
      images:                  what images bring; `null`: docker has no record of the image any more
        spilo: { Env: [A=b] }
        haproxy: null
"""

import fcntl
import json
import os
import pathlib
import shutil
import socket
import struct
import subprocess
import sys
import time

from answers import Component, Etcd, HAProxy, Patroni, serve
from docker import CLIENT, container, show
from world import SECRETS, WORK, digest, servers, write, yaml

PATH = os.environ.get("PATH", "") + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
PACKAGES = {
    "sshd": "openssh-server",
    "ssh-keygen": "openssh-client",
    "unshare": "util-linux",
    "mount": "mount",
    "hostname": "hostname",
}


def run(*words):
    subprocess.run([str(w) for w in words], check=True, stdout=subprocess.DEVNULL)


def own_etc(place, home, shell="/bin/sh", **files):
    """An /etc like the machine's, but for some files."""
    users = (
        f"root:x:0:0:root:{home}:{shell}\n"
        f"deploy:x:1000:1000:deploy:{home}:{shell}\n"
        "sshd:x:65533:65534::/run/sshd:/bin/false\n"
        "nobody:x:65534:65534::/:/bin/false\n"
    )
    files = {"passwd": users, "shadow": "root:*:20000::::::\ndeploy:*:20000::::::\n", **files}
    for name in os.listdir(WORK / "etc"):
        place.mkdir(parents=True, exist_ok=True)
        if name not in files:
            (place / name).symlink_to(WORK / "etc" / name)
    for name, text in files.items():
        write(place / name, text)


def add_addresses(addresses):
    """To the loopback, which is down at first."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as s:
        fcntl.ioctl(s, 0x8914, struct.pack("16sH14s", b"lo", 1, b""))
        for i, address in enumerate(addresses):
            fcntl.ioctl(
                s,
                0x8916,
                struct.pack(
                    "16sHH4s8s", b"lo:%d" % i, socket.AF_INET, 0, socket.inet_aton(address), b""
                ),
            )


def new_key(file, kind="ed25519"):
    run("ssh-keygen", "-q", "-t", kind, "-N", "", "-f", file)


def new_login(about, home):
    """Gives the home what logs in. Returns the servers' authorized_keys, and the agent if there is one."""
    kind, _, what = about.partition(" ")
    if about == "security key":
        run("openssl", "genpkey", "-algorithm", "ed25519", "-out", WORK / "token.pem")
        script = pathlib.Path(__file__).resolve().parents[1] / "TestSSHServer/agent.py"
        words = [sys.executable, "-B", script, WORK / "agent", "token", WORK / "token.pem"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        agent = subprocess.Popen(words, text=True, **pipes)
        return agent.stdout.readline(), agent
    key = home / f".ssh/id_{kind}"
    new_key(key, kind)
    if what != "certificate":
        return key.with_suffix(".pub").read_text(), None
    new_key(WORK / "ca")
    run("ssh-keygen", "-q", "-s", WORK / "ca", "-I", "twin", "-n", "root", f"{key}.pub")
    return f"cert-authority {(WORK / 'ca.pub').read_text()}", None


def start(server, docker, login_keys):
    """Its sshd, which sees an /etc, folders, a disk and a memory of its own."""
    place = server.place
    login, identity = place / "root", digest(server.name)[:32] + "\n"
    own_etc(
        place / "etc",
        login,
        server.shell,
        hostname=server.name + "\n",
        hosts="127.0.0.1 localhost\n",
        **{"machine-id": identity},
    )
    (place / "etc/docker").unlink(missing_ok=True)
    write(
        place / "etc/docker/daemon.json",
        json.dumps({"default-shm-size": docker["shm"]} if "shm" in docker else {}),
    )
    write(
        login / ".docker/config.json",
        json.dumps({"proxies": {"default": docker["proxies"]}} if "proxies" in docker else {}),
    )
    write(
        login / ".docker/cli-plugins/docker-compose", '#!/bin/sh\nexec docker compose "$@"\n', 0o755
    )
    write(login / ".ssh/authorized_keys", login_keys)
    write(
        place / "listening",
        "".join(
            f'LISTEN 0 244 {where} 0.0.0.0:* users:(("{program}",pid=812,fd=6))\n'
            for program, places in server.listens.items()
            for where in places
        ),
    )
    write(place / "meminfo", f"MemTotal: {64 << 20} kB\n")
    devices = enumerate(server.addresses)
    write(
        place / "addresses",
        "".join(f"{i + 2}: eth{i}    inet {a}/24 scope global eth{i}\n" for i, a in devices),
    )
    write(place / "boot_id", identity)
    for path, (mode, text) in server.files.items():
        write(place / path[1:], text, mode)
    for folder in ("opt", "srv"):
        (place / folder).mkdir(exist_ok=True)
    new_key(place / "key")
    write(
        place / "sshd.conf",
        f"""
ListenAddress {server.addresses[0]}
HostKey {place}/key
AuthorizedKeysFile {login}/.ssh/authorized_keys
PermitRootLogin yes
StrictModes no
UsePAM no
PidFile none
MaxStartups 100
MaxSessions 100
SetEnv TWIN={place} PATH={WORK}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
""",
    )
    places = {
        "etc": "/etc",
        "opt": "/opt",
        "srv": "/srv",
        "meminfo": "/proc/meminfo",
        "boot_id": "/proc/sys/kernel/random/boot_id",
    }
    steps = [
        f"hostname {server.name}",
        "mount -t tmpfs -o size=500g tmpfs /var",
        "mkdir -p /var/lib/docker",
        "ln -s /run /var/run",
        *(f"mount --bind {place}/{own} {path}" for own, path in places.items()),
        f"exec {shutil.which('sshd', path=PATH)} -D -e -f {place}/sshd.conf",
    ]
    subprocess.Popen(
        ["unshare", "--mount", "--uts", "sh", "-c", " && ".join(steps)],
        stderr=open(place / "sshd.log", "w"),
    )


def wait_for(server):
    for _ in range(2400):
        try:
            return socket.create_connection((server.addresses[0], 22), 1).close()
        except OSError:
            time.sleep(0.025)
    sys.exit(f"twin: no sshd for {server.name}: {(server.place / 'sshd.log').read_text()}")


def answer(world, all, manifest):
    """Lets what runs on the servers answer over HTTP."""
    found = [Component(s, c) for s in all for c in s.containers if c["State"]["Running"]]
    places = {}
    for component in found:
        for place in component.places(len(all) == 1):
            places.setdefault(place, component)
    own = [address for server in all for address in server.addresses]
    add_addresses(dict.fromkeys([*own, *(a for a, _ in places if a != "127.0.0.1")]))

    def of(kind):
        return [component for component in found if component.kind == kind]

    patroni = Patroni(world.get("patroni", {}), manifest, of("patroni"))
    etcd = Etcd(world.get("etcd", {}), of("etcd"))
    stopped = {c["Config"]["Labels"].get("com.docker.compose.service")
               for s in all for c in s.containers if not c["State"]["Running"]}
    answers = {"patroni": patroni, "etcd": etcd, "haproxy": HAProxy(patroni.leader, stopped)}
    for place, component in places.items():
        serve(place, component, answers[component.kind])


def know(all, home):
    """The home of who runs the command knows the servers, and its /etc their names."""
    hosts, known = "127.0.0.1 localhost\n", ""
    for server in all:
        hosts += "".join(f"{server.addresses[0]} {name}\n" for name in server.names)
        if not server.is_silent:
            key = " ".join((server.place / "key.pub").read_text().split()[:2])
            known += "".join(f"{name} {key}\n" for name in (server.addresses[0], *server.names))
    write(home / ".ssh/known_hosts", known, 0o600)
    own_etc(WORK / "here", home, hosts=hosts)
    run("mount", "--bind", WORK / "here", "/etc")


def inside(world, folder, command):
    """Runs in the namespaces. All that is started here ends with them."""
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    for path in ("/run/sshd", WORK / "etc", WORK / "bin"):
        os.makedirs(path, 0o755)
    run("mount", "--bind", "-o", "ro", "/etc", WORK / "etc")
    write(WORK / "bin/docker", CLIENT, 0o755)
    # All servers share one loopback and one network device here.
    write(WORK / "bin/ss", '#!/bin/sh\ncat "$TWIN/listening"\n', 0o755)
    write(WORK / "bin/ip", '#!/bin/sh\nexec cat "$TWIN/addresses"\n', 0o755)
    (WORK / "bin/matriarch").symlink_to(os.environ["MATRIARCH"])
    tests = pathlib.Path(__file__).resolve().parents[1]
    (WORK / "bin/play").symlink_to(tests / "Pipelines/play")

    docker = world.get("docker", {})
    all, manifest = servers(world, folder)
    for server in all:
        for project, compose in server.projects.items():
            for service, spec in compose["services"].items():
                made = container(server, project, service, spec, docker)
                state = made["State"]["Status"]
                if state != "lost":
                    (server.gone if state == "gone" else server.containers).append(made)
        show(server, docker)
    answer(world, all, manifest)

    home, reached = WORK / "root", [server for server in all if not server.is_silent]
    (home / ".ssh").mkdir(parents=True, mode=0o700)
    login_keys, agent = new_login(world.get("login", "ed25519 key"), home)
    for server in reached:
        start(server, docker, login_keys)
    for server in reached:
        wait_for(server)
    know(all, home)
    foreign = ("MATRIARCH", "DOCKER_", "SSH_")
    own = {"HOME": str(home), "PATH": f"{WORK}/bin:{PATH}", "NO_COLOR": "1", **SECRETS}
    if agent:
        own["SSH_AUTH_SOCK"] = str(WORK / "agent")
    kept = {name: value for name, value in os.environ.items() if not name.startswith(foreign)}
    return subprocess.run(command, env={**kept, **own}).returncode


def main(words):
    if words[:1] == ["--inside"]:
        file = pathlib.Path(words[1])
        os._exit(inside(yaml.safe_load(file.read_text()) or {}, file.parent, words[3:]))
    if len(words) < 3 or words[1] != "--":
        sys.exit(__doc__)
    for tool, package in PACKAGES.items():
        if not shutil.which(tool, path=PATH):
            sys.exit(f"twin: {tool} is missing: apt-get install {package}")
    if os.geteuid():
        sys.exit("twin: only root can make namespaces")
    program = shutil.which(os.environ.get("MATRIARCH", "matriarch")) or sys.exit(
        "twin: set MATRIARCH to the program's path"
    )
    os.environ["MATRIARCH"] = os.path.abspath(program)
    spaces = ["--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
    os.execvp(
        "unshare",
        ["unshare", *spaces, sys.executable, "-B", os.path.abspath(__file__), "--inside", *words],
    )


if __name__ == "__main__":
    main(sys.argv[1:])
