"""The servers of a world: their names, compose files and what an apply left on them."""

import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys
import time

try:
    import yaml
except ImportError:
    sys.exit("twin: PyYAML is missing: apt-get install python3-yaml")
if yaml.__with_libyaml__:  # a tenth of the time
    yaml.SafeLoader, yaml.SafeDumper = yaml.CSafeLoader, yaml.CSafeDumper

WORK = pathlib.Path("/run/twin")  # in the namespace, whose /run is empty at first
# `render` prints this for every secret, so that is what an apply with these secrets writes.
SECRETS = {
    name + "_PASSWORD": "(sensitive)"
    for name in ("SUPERUSER", "REPLICATION", "PATRONI", "ADMIN", "APP")
} | {"AUTHORITY_SECRET": "staged-authority-0123456789abcdefghij"}


def digest(*words):
    return hashlib.sha256(" ".join(words).encode()).hexdigest()


def write(file, text, mode=0o644):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    file.chmod(mode)


def merged(old, new):
    """Mappings deep; `null` takes a key away."""
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    return {
        k: merged(old.get(k, {}), new[k]) if k in new else old[k]
        for k in {**old, **new}
        if new.get(k, 0) is not None
    }


def long(text):
    """With `<300 times a>` written out."""
    return re.sub(r"<(\d+) times ([^>]*)>", lambda m: int(m[1]) * m[2], text)


class Server:
    def __init__(self, name, number, about):
        self.name, self.number, self.place = name, number, WORK / name
        self.addresses = [a for a in (about["address"], about.get("private")) if a]
        self.names, self.is_silent = about.get("names", []), about.get("silent", False)
        self.states = about.get("containers", {})
        self.shell = about.get("shell", "/bin/sh")
        self.rests = about.get("rests")
        self.projects, self.homes = {}, {}  # compose files and folders, by project
        self.files = {}  # (mode, text) by path
        self.containers = []  # as `docker inspect` shows them
        self.gone = []  # those of which docker has the volumes alone
        self.listens = about.get("listens", {})
        for project, compose in about.get("projects", {}).items():
            self.add(project, f"/opt/{project}", compose)
            text = yaml.safe_dump(compose, sort_keys=False)
            self.files[f"/opt/{project}/docker-compose.yml"] = (0o644, text)

    def add(self, project, home, compose):
        """Reads it as compose does: ${NAME} is a variable, and $$ a dollar."""
        text = re.sub(r"\$\{(\w+)\}", lambda m: SECRETS.get(m[1], ""), long(json.dumps(compose)))
        self.projects[project], self.homes[project] = json.loads(text.replace("$$", "$")), home

    def text(self, path):
        return self.files.get(path, (0, ""))[1]


def servers(world, folder):
    """Those that the world describes, and the manifest that was applied."""
    about, manifest = world.get("servers", {}), {}
    if "applied" in world:
        manifest = yaml.safe_load((folder / world["applied"]).read_text())
        nodes = {
            n: {"address": v["address"], "private": v.get("privateAddress")}
            for n, v in manifest["nodes"].items()
        }
        about = merged(nodes, about)
    all = {name: Server(name, i, a) for i, (name, a) in enumerate(about.items(), 1)}
    if manifest:
        apply(manifest, folder / world["applied"], all)
    return list(all.values()), manifest


def apply(manifest, file, all):
    """Puts the files there that an apply leaves."""
    project = manifest.get("project", {})
    home = project.get("directory", "/opt/" + manifest["name"])
    done = subprocess.run(
        [os.environ["MATRIARCH"], "render", file],
        env={**os.environ, **SECRETS},
        capture_output=True,
        text=True,
    )
    if done.returncode:
        sys.exit(f"twin: {file.name} cannot be rendered:\n{done.stderr}")
    parts = re.split(r"(?m)^# ([^\s:]+):(/\S+) \(mode (\d+)\)\n", done.stdout)[1:]
    for node, path, mode, text in zip(*[iter(parts)] * 4):
        all[node].files[path] = (int(mode, 8), text[:-1])
        name = project.get("name", manifest["name"])
        if path == home + "/compose.yaml" and name not in all[node].projects:
            all[node].add(name, home, yaml.safe_load(text))
    for server in filter(lambda s: s.rests, all.values()):
        now = int(time.time())
        mark = {"about": "Written by Matriarch", "since": now - server.rests, "lastStart": now}
        server.files[home + "/state/maintenance.json"] = (0o644, json.dumps(mark) + "\n")
    marker = f'{{"database":"{manifest["postgres"]["database"]}","revision":1}}'
    next(iter(all.values())).files[home + "/state/database.json"] = (0o644, marker + "\n")
