"""Lays settings on those of a running Patroni, and has it read them. See LocalSettings.swift."""

import contextlib
import json
import os
import pwd
import signal
import stat
import subprocess
import sys
import time

import yaml

told = json.load(sys.stdin)
# Whoever starts programs in the container can call one patroni, and name any file to it. So this works as
# Patroni's user, and as root only in a folder that is root's alone.
user = pwd.getpwnam("postgres") if os.getuid() == 0 else pwd.getpwuid(os.getuid())


def patroni():
    others = set()
    for process in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{process}/cmdline") as file:
                words = file.read().split("\0")
            with open(f"/proc/{process}/status") as file:
                # Real, effective, saved: a program with the setuid bit has several.
                owners = next(set(line.split()[1:]) for line in file if line.startswith("Uid:"))
        except (OSError, StopIteration):
            continue
        files = [word for word in words if word.endswith((".yml", ".yaml"))]
        if files and any(os.path.basename(word) == "patroni" for word in words[:3]):
            if owners == {str(user.pw_uid)}:
                return int(process), os.path.realpath(files[0])
            others |= owners
    also = f"; a process named patroni belongs to user {', '.join(sorted(others))}" if others else ""
    sys.exit(f"no Patroni process with a configuration file is running as {user.pw_name} in the container{also}")


@contextlib.contextmanager
def as_root():
    """Acts as root, for a folder that only root may write to."""
    os.seteuid(0 if is_of_root else user.pw_uid)
    try:
        yield
    finally:
        os.seteuid(user.pw_uid)


def as_user():
    """For a program: root could become root again."""
    if os.getuid() == 0:
        os.seteuid(0)
        os.setresgid(*3 * [user.pw_gid])
        os.setresuid(*3 * [user.pw_uid])


def opened(name, flags):
    with as_root():
        return os.open(name, flags | os.O_NOFOLLOW | os.O_NONBLOCK, 0o600, dir_fd=folder)


def merge(old, new):
    for key, value in new.items():
        if isinstance(value, dict) and isinstance(old.get(key), dict):
            merge(old[key], value)
        else:
            old[key] = value


def read(name):
    try:
        found = opened(name, os.O_RDONLY)
    except OSError as problem:
        sys.exit(f"{os.path.dirname(path)}/{name} can't be read: {problem.strerror}")
    with open(found) as file:
        shown = os.fstat(file.fileno())
        if not stat.S_ISREG(shown.st_mode) or is_of_root and shown.st_uid != user.pw_uid:
            sys.exit(f"{path} must be a regular file owned by {user.pw_name}, because it holds Patroni's settings")
        return file.read()


def exists(name):
    return name in os.listdir(folder)


def remove(name):
    with as_root(), contextlib.suppress(FileNotFoundError):
        os.unlink(name, dir_fd=folder)


def write(name, text):
    shown = os.stat(settings_file, dir_fd=folder, follow_symlinks=False)
    remove(name + ".new")
    with open(opened(name + ".new", os.O_CREAT | os.O_EXCL | os.O_WRONLY), "w") as file:
        file.write(text)
        if is_of_root:
            with as_root():
                os.fchown(file.fileno(), user.pw_uid, shown.st_gid)
        os.fchmod(file.fileno(), shown.st_mode & 0o777)
    with as_root():
        os.replace(name + ".new", name, src_dir_fd=folder, dst_dir_fd=folder)


def load(text):
    write(settings_file, text)
    os.kill(process, signal.SIGHUP)


def ask(query):
    try:
        answer = subprocess.run(
            ["psql", "-XqwAt", "-U", "postgres", "-d", "postgres", "-c", query],
            env={**os.environ, "PGOPTIONS": "--search_path=pg_catalog"},
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, universal_newlines=True, timeout=20, preexec_fn=as_user)
    except subprocess.TimeoutExpired:
        return None, "no answer in 20 s"
    if answer.returncode == 0:
        return answer.stdout.strip(), None
    return None, (answer.stderr.strip().splitlines() or ["no answer"])[-1]


def rules(settings):
    found = settings.get("postgresql", {}).get("pg_hba") or []
    return {line for rule in found for line in rule.splitlines()}


def replaces(wanted, gone):
    # Patroni reads its file between two turns of its loop.
    late = time.monotonic() + 30 + 2 * turn
    while time.monotonic() < late:
        shown = set(open(place).read().splitlines())
        if wanted <= shown and not (gone - wanted) & shown:
            return True
        time.sleep(0.1)
    return False


def with_logins(text):
    changed = yaml.safe_load(text)
    merge(changed, {"postgresql": {"authentication": told["logins"]}})
    return yaml.safe_dump(changed, default_flow_style=False, width=1000)


def take_back(why):
    load(before)
    remove(unfinished)
    end = "were restored" if replaces(old, wanted) else "will be restored in Patroni's next cycle"
    sys.exit(f"{why}; the old rules {end}")


process, path = patroni()
folder = os.open(os.path.dirname(path), os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
place = os.fstat(folder)
is_of_root = os.getuid() == 0 and place.st_uid == 0 and not place.st_mode & 0o022
if os.getuid() == 0:
    os.initgroups(user.pw_name, user.pw_gid)
    os.setegid(user.pw_gid)
    os.seteuid(user.pw_uid)
settings_file = os.path.basename(path)
now = read(settings_file)
# As Spilo made it. What a try that was cut short left is not to be trusted.
made, unfinished = settings_file + ".made", settings_file + ".unfinished"
if "logins" in told:
    if exists(made):
        write(made, with_logins(read(made)))
    load(with_logins(now))
    sys.exit()
given = told["environment"]
new = json.loads(given["SPILO_CONFIGURATION"])
if not exists(made):
    write(made, now)
before = read(made) if exists(unfinished) else now
settings = yaml.safe_load(read(made))
try:
    with open(settings["postgresql"]["data_dir"] + "/patroni.dynamic.json") as file:
        turn = json.load(file).get("loop_wait", 10)
except (OSError, ValueError):
    turn = 10
settings.pop("tags", None)
# Roles that had rules when the container was made may have none now. See RoleRules.swift.
first, end = settings.get("postgresql", {}).get("pg_hba") or [], "# The rules above are those of postgres.roles."
if end in first:
    del first[:first.index(end) + 1]
merge(settings, new)
for kind in ("etcd3", "etcd"):
    if kind in settings:
        hosts = given["ETCD3_HOSTS"].split(",")
        settings[kind]["hosts"] = [host.strip(" '\"") for host in hosts]
old, wanted = rules(yaml.safe_load(before)), rules(new)
place, problem = ask("SHOW hba_file") if wanted else (None, None)
if problem:
    sys.exit(f"the member's PostgreSQL could not be queried to validate the new pg_hba: {problem}")
write(unfinished, "")
load(yaml.safe_dump(settings, default_flow_style=False, width=1000))

if wanted:
    if not replaces(wanted, old):
        take_back("Patroni did not load its new configuration file")
    wrong, problem = ask("SELECT format('%s (line %s of pg_hba.conf)', error, line_number)"
                         " FROM pg_hba_file_rules WHERE error IS NOT NULL LIMIT 1")
    if problem:
        take_back(f"PostgreSQL could not be queried with the new pg_hba in effect: {problem}")
    if wrong:
        take_back(f"PostgreSQL cannot parse pg_hba: {wrong}")
remove(unfinished)
