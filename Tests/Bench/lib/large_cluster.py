"""Makes the cluster of commands.py large: its roles, databases, tables, backups and history."""

import datetime
import json
import re
import subprocess

import lab
import yaml

ROLES, DATABASES, TABLES, DAYS = 1000, 200, 10_000, 365
# Runs in the object store's container. The copies share the files of the newest backup, and each begins in its own segment.
COPY_BACKUPS = f"""
import datetime, json, os, pathlib, shutil, sys
first = max(pathlib.Path("/srv/backups/shop/shop").glob("*/basebackups_005/*/metadata.json"), key=os.path.getmtime).parent
folder = first.parent
for day in range({DAYS}):
    segment = int(sys.argv[1]) + day
    name = f"{{first.name[:13]}}{{segment >> 8:08X}}{{segment & 255:08X}}"
    moment = datetime.datetime.now(datetime.UTC) - datetime.timedelta(days={DAYS} - day)
    shutil.copytree(first, folder / name, copy_function=os.link)
    for source in first / "metadata.json", folder / (first.name + "_backup_stop_sentinel.json"):
        about, copy = json.loads(source.read_text()), pathlib.Path(str(source).replace(first.name, name))
        for key in about:
            if key.lower().endswith("lsn") and about[key]:
                about[key] = (segment << 24) + (256 if "finish" in key.lower() else 40)
            elif key.endswith("_time"):
                about[key] = moment.strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        copy.unlink(missing_ok=True)
        copy.write_text(json.dumps(about))
"""


def declare_roles_and_databases(file):
    """Each database has an owner, and four more roles that read or write there. Each role has its own password."""
    manifest = yaml.safe_load(file.read_text(encoding="utf-8"))
    for number in range(ROLES):
        name, database = f"role_{number}", f"tenant_{number % DATABASES}"
        manifest["secrets"][name] = {"env": f"SHOP_{name.upper()}_PASSWORD"}
        role = manifest["postgres"]["roles"][name] = {"password": {"secret": name}}
        if number < DATABASES:
            manifest["postgres"]["databases"][database] = {"owner": name}
        else:
            role["reads" if number // DATABASES % 2 else "writes"] = [database]
    file.write_text(yaml.safe_dump(manifest, sort_keys=False), encoding="utf-8")


def add_tables(sql):
    sql("SET ROLE app", f"""DO $$ BEGIN FOR number IN 1..{TABLES} LOOP
        EXECUTE format('CREATE TABLE table_%s (id int PRIMARY KEY)', number);
        IF number % 500 = 0 THEN COMMIT; END IF; END LOOP; END $$""")


def add_backups(sql):
    """A backup for each day. The WAL archive gets only one segment for each."""
    said = sql("SELECT 'segment=' || ((pg_current_wal_lsn() - '0/0')::bigint >> 24)", f"""DO $$ BEGIN FOR day IN 0..{DAYS} LOOP
        PERFORM pg_logical_emit_message(false, '', ''), pg_switch_wal(); END LOOP; END $$""")
    first = int(re.search(r"segment=(\d+)", said)[1]) + 1
    subprocess.run(["docker", "exec", "matriarch-lab-store", "python3", "-c", COPY_BACKUPS, str(first)], check=True)


def add_history():
    """Three applies for each day, as copies of the shortest one."""
    file, now = "/opt/shop/state/history.jsonl", datetime.datetime.now(datetime.UTC)
    lines = lab.on_node("node-1", f"cat {file}").decode().splitlines()
    shortest = min((line for line in lines if json.loads(line).get("outcome")), key=len)
    older = [re.sub(r"\d{4}-[\d-]+T[\d:]+Z", f"{now - datetime.timedelta(hours=8 * age):%Y-%m-%dT%H:%M:%SZ}", shortest)
             for age in range(3 * DAYS, 0, -1)]
    for node in lab.NODES:
        subprocess.run(lab.ssh_command(node, f"cat > {file}"), input="\n".join(older + lines) + "\n", text=True, check=True)
