"""The commands of the look-alike of WAL-G."""

import os
import sys

from walg_codec import Failure, decrypt, encrypt, pack, unpack
from walg_store import Missing, Store, moment, tell

BACKUPS = "basebackups_005/"
DONE = "_backup_stop_sentinel.json"
MISSING_FILE = 74

# How many words each command takes, and which flags.
USAGE = {
    "wal-push": (1, ""), "wal-fetch": (2, ""), "wal-show": (0, "--detailed-json"),
    "wal-verify": (2, "--json"), "backup-push": (1, ""), "backup-fetch": (2, ""),
    "backup-list": (0, "--detail --json"), "delete": (3, "--confirm"), "st-ls": (1, "-r --recursive"),
    "st-cat": (1, "-g --glob --decrypt --decompress"), "st-get": (2, "--no-decrypt --no-decompress"),
    "st-put": (2, "-s --read-stdin -f --force --no-encrypt --no-compress"), "st-rm": (1, "")}


# The log

def wal_push(path):
    from walg_files import push
    push(Store(), path)


def wal_fetch(name, path):
    from walg_files import fetch
    try:
        fetch(Store(), name, path)
    except Missing as error:
        tell("ERROR", error)
        sys.exit(MISSING_FILE)


# Backups

def backup_push(folder):
    from walg_backup import push
    store = Store()
    push(store, folder, lambda: [backup["backup_name"] for backup in backups(store, True)])


def backup_fetch(folder, name):
    from walg_backup import fetch
    store = Store()
    if name == "LATEST":
        found = backups(store)
        if not found:
            raise Failure("Failed to select backup: No backups found")
        name = found[-1]["backup_name"]
        tell("INFO", f"LATEST backup is: '{name}'")
    fetch(store, folder, name)


def backups(store, details=False):
    """What `backup-list` shows, oldest first."""
    import json
    found = []
    for name, changed, _ in store.list(BACKUPS)[1]:
        if name.endswith(DONE):
            name = name.removesuffix(DONE)
            found.append({"backup_name": name, "time": changed.replace(".000Z", "Z"),
                          "wal_file_name": name[5:29], "storage_name": "default"})
            if details:
                found[-1].update(json.loads(store.get(f"{BACKUPS}{name}/metadata.json")))
    return sorted(found, key=lambda backup: backup["start_time" if details else "time"])


def backup_list(*options):
    import json
    store = Store()
    try:
        store.list(BACKUPS)
    except Failure as error:
        if "--detail" not in options:
            raise Failure(f"Get backups from folder: {error}") from error
        # The real one drops this error.
        return tell("INFO", "No backups found")
    found = backups(store, "--detail" in options)
    if not found:
        tell("INFO", "No backups found")
    elif "--json" in options:
        print(json.dumps(found, separators=(",", ":")))
    else:
        names = ["backup_name", "time", "wal_file_name", "storage_name"]
        if "--detail" in options:
            names += ["start_time", "finish_time", "hostname", "data_dir", "pg_version", "start_lsn",
                      "finish_lsn", "is_permanent"]
        rows = [[shown(name, backup[name]) for name in names] for backup in found]
        table([["modified" if name == "time" else name for name in names], *rows])


def shown(name, value):
    if name.endswith("time"):
        return value[:19] + "Z"
    return lsn(value) if name.endswith("lsn") else str(value).lower() if value is False else str(value)


def lsn(number):
    return f"{number >> 32:X}/{number & 0xFFFFFFFF:X}"


def table(rows):
    widths = [max(map(len, column)) for column in zip(*rows)]
    for row in rows:
        *cells, last = row
        print(*(cell.ljust(width) for cell, width in zip(cells, widths)), last)


def delete(kind, *words):
    """`everything FORCE`, `before [FIND_FULL] NAME` and `retain [FULL] COUNT`. Goes by the name of a file of the log that
    is in an object's name: what has none stays."""
    import re
    store, word = Store(), [word for word in words if not word.startswith("--")][-1]
    if kind == "everything" and "--confirm" in words:
        return store.delete([name for name, *_ in store.list(recursive=True)[1]])
    names = [backup["backup_name"] for backup in backups(store)]
    if kind == "before":
        kept = [name for name in names if name.startswith(word)]
        if not kept:
            raise Failure("not found")
        if "FIND_FULL" in words:
            kept = [max(name for name in names if name <= kept[0] and "_D_" not in name)]
    else:
        kept = sorted(names)[-int(word):][:1] if len(names) >= int(word) else []
    if not kept:
        return tell("INFO", "No backup found for deletion")
    tell("INFO", "Start delete")
    doomed = []
    for name, *_ in store.list(recursive=True)[1]:
        files = re.findall("[0-9A-F]{24}", name)
        if files and files[0] < kept[0][5:29]:
            tell("INFO", f"\twill be deleted: {name}, from storage: default")
            doomed.append(name)
    if "--confirm" in words:
        return store.delete(doomed)
    tell("INFO", "Dry run, nothing were deleted")


# What a person looks into the store with

def st_ls(*words):
    folder = "".join(word for word in words if not word.startswith("-"))
    folders, objects = Store().list(folder, recursive="-r" in words)
    table([["type", "size", "last modified", "name"],
           *(["dir", "0", "0001-01-01 00:00:00 +0000 UTC", name] for name in folders),
           *(["obj", str(size), f"{changed[:10]} {changed[11:19]} +0000 UTC", name]
             for name, changed, size in objects)])


def st_cat(*words):
    import fnmatch
    store, (name,) = Store(), [word for word in words if not word.startswith("-")]
    names = [name]
    if "-g" in words or "--glob" in words:
        folder, _, pattern = name.rpartition("/")
        names = [f"{folder}/{found}" for found, *_ in store.list(folder)[1]
                 if fnmatch.fnmatchcase(found, pattern)]
    for name in names:
        try:
            data = store.get(name)
            data = decrypt(data, store.key) if "--decrypt" in words else data
            data = unpack(data) if "--decompress" in words and name.endswith(".lz4") else data
        except Failure as error:
            raise Failure(f"download the file: {error}") from error
        sys.stdout.buffer.write(data)


def st_get(name, path, *options):
    store = Store()
    data = store.get(name)
    data = data if "--no-decrypt" in options else decrypt(data, store.key)
    data = unpack(data) if "--no-decompress" not in options and name.endswith(".lz4") else data
    with open(path, "xb") as file:
        file.write(data)


def st_put(*words):
    store, names = Store(), [word for word in words if not word.startswith("-")]
    if "-s" in words or "--read-stdin" in words:
        data = sys.stdin.buffer.read()
    else:
        with open(names[0], "rb") as file:
            data = file.read()
    name = names[-1]
    if "--no-compress" not in words:
        name, data = name + ".lz4", pack(data)
    store.put(name, data if "--no-encrypt" in words else encrypt(data, store.key))


def st_rm(name):
    store = Store()
    names = [found for found, *_ in store.list(recursive=True)[1]
             if found == name or found.startswith(name.rstrip("/") + "/")]
    if not names:
        raise Failure(f'object or folder "{name}" does not exist')
    store.delete(names)


def wal_show(*_):
    import json
    from walg_log import timelines
    print(json.dumps(timelines(Store(), backups), separators=(",", ":")), end="")


def wal_verify(*checks):
    import json
    from walg_log import verify
    checks = [check for check in checks if not check.startswith("--")]
    print(json.dumps(verify(Store(), backups, checks), separators=(",", ":")), end="")


def refuse(reason):
    print(f"Error: {reason}", file=sys.stderr)
    print(reason)
    sys.exit(1)


def main(words):
    if words == ["--version"]:
        return print("wal-g version v3.0.5\t94bf839e\tlook-alike\tPostgreSQL")
    if words[:1] == ["st"]:
        words = ["-".join(words[:2]), *words[2:]]
    command, words = "".join(words[:1]), words[1:]
    if command not in USAGE:
        refuse(f'unknown command "{command}" for "wal-g"')
    count, flags = USAGE[command]
    for word in words:
        if word.startswith("-") and word not in flags.split():
            refuse(f"unknown flag: {word}")
    given = len([word for word in words if not word.startswith("-")])
    if given > count or given < count and command in ("wal-push", "wal-fetch", "backup-fetch"):
        refuse(f"accepts {count} arg(s), received {given}")
    try:
        globals()[command.replace("-", "_")](*words)
    except (Failure, OSError) as error:
        tell("ERROR", error)
        sys.exit(1)
