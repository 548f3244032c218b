#!/usr/bin/python3
"""Times the commands on a small and a large cluster, each beside its nearest manual equivalent.

The stages: create, small, grow, large, destroy. Without create, it continues on the cluster of the previous run.
"""

import argparse
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import time

import yaml

sys.path.insert(0, os.path.join(os.path.dirname(os.path.realpath(__file__)), "lib"))
import large_cluster  # noqa: E402
import lab  # noqa: E402
from backups import PUSH, SETTINGS  # noqa: E402
from measure import BenchError, median, run_main  # noqa: E402

LAB = pathlib.Path(lab.ROOT, "Tests/Lab")
HOME = pathlib.Path(lab.WORK, "commands")
MEMBER = "docker exec -i -u postgres $(docker ps -q --filter volume=/home/postgres/pgdata)"
PROGRAMS = "/usr/lib/postgresql/15/bin"
YAML = "/usr/bin/python3 -c 'import yaml; yaml.load(open(\"cluster.yaml\"), yaml.CSafeLoader)'"


def everywhere(script):
    started = "".join(f"ssh {node} {shlex.quote(script)} & logins+=($!); " for node in lab.NODES)
    return started + 'for login in "${logins[@]}"; do wait "$login" || exit; done'


def on_leader(command):
    return f'ssh "$LEADER" {shlex.quote(f"{MEMBER} {command}")}'


def wal_g(script):
    return on_leader(f"sh -ec {shlex.quote(script)}")


INSPECT = everywhere("docker inspect $(docker ps -aq)")
COMPOSE = "cd /opt/shop && docker compose"
# A label, further arguments, the name of an equivalent, and the equivalent. Up to its comma, the label is the command.
# These change nothing, so they are repeated.
READING = [
    ("version", ""), ("explain", "server-unreachable"), ("schema", ""), ("completions", "bash"),
    ("validate", "", "PyYAML", YAML),
    ("secrets", "", "PyYAML", YAML),
    ("render", "", "PyYAML", YAML),
    ("ca", ""), ("connect", ""),
    ("plan", "-o plan.json", "`docker inspect`", INSPECT),
    ("show", "plan.json"),
    ("observe", "-o seen.json", "`docker inspect`", INSPECT),
    ("plan --observed", "seen.json"),
    ("apply, no changes", "--yes", "`docker inspect`", INSPECT),
    ("watch --once", "--state watch", "`docker inspect`", INSPECT),
    ("status", "", "`patronictl list`", on_leader("patronictl list")),
    ("verify", "", "`patronictl list`", on_leader("patronictl list")),
    ("top", "--interval 0", "`pg_stat_activity`", on_leader("psql -c 'TABLE pg_stat_activity'")),
    ("psql", "-- -c 'SELECT 1'", "`psql`", on_leader("psql -c 'SELECT 1'")),
    ("run", "postgres-1 -- true", "`docker exec`", on_leader("true")),
    ("logs", "--since 1h", "`compose logs`", everywhere(f"{COMPOSE} logs --since 1h")),
    ("history", "", "`cat`", everywhere("cat /opt/shop/state/*.jsonl")),
    ("report", "-o report.tar", "`docker inspect`, `logs`",
     everywhere(f"docker inspect $(docker ps -aq); {COMPOSE} logs --since 1h")),
    ("import", "root@node-1 --yes -o imported.yaml", "`docker inspect`", INSPECT),
    ("prepare --dry-run", ""), ("renew", "--yes"), ("unlock", ""), ("recover --dry-run", ""), ("image build --dry-run", ""),
    ("backup list", "", "`wal-g backup-list`",
     wal_g(SETTINGS + 'WALG_S3_PREFIX=$WALG_S3_PREFIX/$(pg_controldata | sed -n "s/.*identifier: *//p") wal-g backup-list --detail')),
]
# These run once, in this order.
CHANGING = [
    ("apply, one parameter", "parameter.yaml --yes", "`patronictl edit-config`",
     on_leader("patronictl edit-config --force -p temp_buffers=9MB")),
    ("apply, one reader", "role.yaml --yes", "`GRANT`",
     on_leader('psql -d shop -c "CREATE ROLE manual_$$; GRANT SELECT ON ALL TABLES IN SCHEMA public TO manual_$$"')),
    ("pause", "--yes"), ("resume", "--yes"),
    ("switchover", "--yes", "`patronictl switchover`", on_leader("patronictl switchover --force --candidate REPLICA")),
    ("restart", "REPLICA --yes", "`patronictl restart`", on_leader("patronictl restart --force shop REPLICA")),
    ("rebuild", "REPLICA --yes", "`patronictl reinit`", on_leader("patronictl reinit --force --wait shop REPLICA")),
    ("maintain", "node-3 --yes"), ("maintain --done", "node-3 --yes"),
    ("backup create", "", "`wal-g backup-push`", wal_g(PUSH.replace("/alone", "-alone"))),
    ("backup verify", ""),
    ("backup dump", "-o shop.dump", "`pg_dump`", on_leader(f"{PROGRAMS}/pg_dump -Fc shop") + " > manual.dump"),
    ("backup load", "shop.dump loaded", "`pg_restore`", on_leader(f"{PROGRAMS}/pg_restore -d manual") + " < manual.dump"),
    ("restore --as", "early --to latest --yes"), ("restore --remove", "early --yes"),
    ("restore --table", "notes --to latest --yes"),
    ("upgrade --rehearse", "upgraded.yaml"),
    ("stop", "--yes --accept outage"), ("start", "--yes"),
    ("restore --in-place", "--to latest --yes --accept data-loss"),
    ("restore --undo", "--yes --accept data-loss"),
    ("restore --forget", "--yes --accept data-loss"),
]


def shell(line, statuses=(0,), **variables):
    """Returns the duration and the output."""
    began = time.monotonic()
    done = subprocess.run(["bash", "-c", line], env=os.environ | variables, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    seconds, said = time.monotonic() - began, (done.stdout + done.stderr).decode(errors="replace")
    with open(HOME / "log", "a", encoding="utf-8") as log:
        log.write(f"$ {line}\n{said[-6000:]}\n{seconds:.2f} s\n")
    if done.returncode not in statuses:
        raise BenchError(f"{line} exited with {done.returncode}:\n{said[-2000:]}")
    return seconds, said


def matriarch(words):
    # The lab's servers have no service manager, so `verify` and `prepare` find something lacking.
    return shell(f"exec {lab.PROGRAM} {words}", (0, 1, 3) if words.startswith(("verify", "prepare")) else (0,))[0]


def sql(*statements):
    return shell(f"{lab.PROGRAM} psql -- -v ON_ERROR_STOP=1 " + " ".join(f"-c {shlex.quote(text)}" for text in statements))[1]


def places():
    """The leader's server and a synchronous replica, once both replicas stream."""
    for _ in range(300):
        members = json.loads(shell(f"ssh node-1 '{MEMBER} patronictl list -f json 2> /dev/null'")[1])
        replicas = [member for member in members if member["State"] == "streaming" and "Standby" in member["Role"]]
        leaders = [member["Host"].split(":")[0] for member in members if member["Role"] == "Leader"]
        if leaders and len(replicas) == 2:
            return next(node for node, address in lab.NODES.items() if address == leaders[0]), replicas[0]["Member"]
        time.sleep(1)
    raise BenchError(f"the cluster did not settle: {members}")


def record(size, label, ours, equivalent=None, manual=None):
    file = HOME / "results.json"
    results = json.loads(file.read_text()) if file.exists() else {}
    results.setdefault(label, {"equivalent": equivalent})[size] = [ours, manual]
    file.write_text(json.dumps(results, indent=1))
    print(f"{size}: {label}: {ours:.2f} s" + (f", against {manual:.2f} s" if manual else ""), flush=True)


def write_variant(name, edit):
    manifest = yaml.safe_load(pathlib.Path("cluster.yaml").read_text(encoding="utf-8"))
    edit(manifest["postgres"])
    pathlib.Path(name).write_text(yaml.safe_dump(manifest, sort_keys=False), encoding="utf-8")


def measure(size, pattern):
    write_variant("parameter.yaml", lambda postgres: postgres["configuration"]["postgresql"]["parameters"].update(temp_buffers="10MB"))
    write_variant("role.yaml", lambda postgres: postgres["roles"].update({f"reader_{time.time_ns()}": {"reads": ["shop"]}}))
    write_variant("upgraded.yaml", lambda postgres: postgres.update(version=17))
    for rows, rounds in (READING, 3), (CHANGING, 1):
        for label, arguments, equivalent, line in ((*row, None, None)[:4] for row in rows if re.search(pattern, row[0])):
            words = f"{label.partition(',')[0]} {arguments}"
            if words.startswith("backup load"):
                sql(*(f"DROP DATABASE IF EXISTS {name}" for name in ("loaded", "manual")),
                    "CREATE DATABASE loaded", "CREATE DATABASE manual TEMPLATE template0")
            ours, manual = [], []
            for _ in range(rounds):
                shell("rm -f imported.yaml report.tar" + " shop.dump" * words.startswith("backup dump"))
                ours.append(matriarch(words.replace("REPLICA", places()[1]) if "REPLICA" in words else words))
                if line:
                    leader, replica = places()
                    manual.append(shell(line.replace("REPLICA", replica), LEADER=leader)[0])
            record(size, label, median(ours), equivalent, median(manual) if manual else None)
            if words.startswith("backup load"):
                sql("DROP DATABASE loaded", "DROP DATABASE manual")
            elif "--table" in words:
                sql("DROP SCHEMA restored CASCADE")
            elif ".yaml --yes" in words:
                matriarch("apply --yes --accept outage")
            if line and rounds == 1:
                places()


def create(_):
    secrets = lab.secrets()
    os.environ |= {name: secrets[name] for name in ("BACKUP_ACCESS_KEY", "BACKUP_SECRET_KEY")}
    record("small", "init", matriarch(
        "init root@node-1 root@node-2 root@node-3 --name shop -o cluster.yaml --pool-mode transaction --firewall 172.30.0.1"
        " --backups s3://backups/shop --s3-endpoint http://172.30.0.6:9000 --monitoring prometheus"))
    manifest = yaml.safe_load(pathlib.Path("cluster.yaml").read_text(encoding="utf-8"))
    manifest["firewall"]["boot"], manifest["postgres"]["version"], manifest["backups"]["retention"] = "manual", 15, "400 days"
    pathlib.Path("cluster.yaml").write_text(yaml.safe_dump(manifest, sort_keys=False), encoding="utf-8")
    record("small", "apply, new cluster", matriarch("apply --yes"))
    sql("CREATE TABLE notes AS SELECT id, md5(id::text) FROM generate_series(1, 1000) id")


def grow(_):
    matriarch("backup create")
    large_cluster.add_backups(sql)
    large_cluster.declare_roles_and_databases(pathlib.Path("cluster.yaml"))
    record("large", "secrets, all passwords", matriarch("secrets"))
    record("large", "apply, all roles and databases", matriarch("apply --yes"))
    large_cluster.add_tables(sql)
    large_cluster.add_history()
    matriarch("backup create")


def small(pattern):
    measure("small", pattern)


def large(pattern):
    shell(f"{LAB}/lab delay operator 100")
    try:
        measure("large", pattern)
    finally:
        shell(f"{LAB}/lab delay off")


def destroy(_):
    record("large", "destroy", matriarch("destroy --yes --accept data-loss"))


def table():
    """Seconds, and in parentheses the ratio to the equivalent."""
    def rounded(number):
        return f"{number:.{2 if number < 0.1 else 1 if number < 10 else 0}f}"

    def cell(ours=None, manual=None):
        return "" if ours is None else rounded(ours) + (f" ({rounded(ours / manual)})" if manual else "")

    print("\n| Command | Small | Large | Compared with |\n|---|--:|--:|---|")
    for label, row in json.loads((HOME / "results.json").read_text()).items():
        command, comma, purpose = label.partition(",")
        print(f"| `{command}`{comma}{purpose} | {cell(*row.get('small', []))} | {cell(*row.get('large', []))} | {row['equivalent'] or ''} |")


def main():
    stages = {stage.__name__: stage for stage in (create, small, grow, large, destroy)}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("stages", nargs="*", default=list(stages))
    parser.add_argument("--only", default="", metavar="PATTERN", help="time only the commands whose labels match")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    chosen = parser.parse_args()
    if not chosen.inside:
        if "create" in chosen.stages:
            subprocess.run([LAB / "lab", "reset", "three"], check=True)
            shutil.rmtree(HOME, ignore_errors=True)
            HOME.mkdir(parents=True)
        return subprocess.run([LAB / "as-user", __file__, "--inside", *sys.argv[1:]], check=False).returncode
    os.chdir(HOME)
    for name in chosen.stages:
        stages[name](chosen.only)
    table()
    return 0


if __name__ == "__main__":
    run_main(main)
