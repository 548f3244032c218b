"""A PostgreSQL 15 in the look-alike's own paths, with stand-ins for the extensions that the look-alike lacks."""

import os
import pathlib
import shutil
import subprocess
import unittest

SOURCES = pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Postgres"
DATA = pathlib.Path(os.environ["PGDATA"])
PROGRAMS, SHARED = pathlib.Path("/usr/lib/postgresql"), pathlib.Path("/usr/share/postgresql")
FIRST_STATEMENT = """do $$ begin
    if now() <> statement_timestamp() then raise 'cannot be updated after the old version has already been loaded'; end if; end $$;"""


def run(*words, text="", **variables):
    outcome = subprocess.run([str(word) for word in words], input=text, env={**os.environ, **variables}, user="postgres", cwd="/",
                             text=True, capture_output=True, timeout=300, check=False)
    if outcome.returncode:
        raise RuntimeError(outcome.stderr or outcome.stdout)
    return outcome.stdout.strip()


def sql(text, database="shop"):
    return run("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", database, text=text)


def pg_ctl(*words):
    run(PROGRAMS / (DATA / "PG_VERSION").read_text().strip() / "bin/pg_ctl", "-l", DATA.parent / "log", *words)


def uninstall(name, major="*"):
    for file in [*SHARED.glob(f"{major}/extension/{name}[-.]*"), *PROGRAMS.glob(f"{major}/lib/{name}-*")]:
        file.unlink()


def install(name, version, major):
    """Like TimescaleDB, the stand-in has one library for each version. The others have no update script."""
    directory, script = SHARED / f"{major}/extension", "select 1;"
    if name == "timescaledb":
        shutil.copy(PROGRAMS / f"{major}/lib/autoinc.so", PROGRAMS / f"{major}/lib/{name}-{version}.so")
        script = f"create or replace function chunk() returns trigger language c as '$libdir/{name}-{version}', 'autoinc';"
        (directory / f"{name}--{version - 1}--{version}.sql").write_text(FIRST_STATEMENT + script)
    (directory / f"{name}.control").write_text(f"default_version = '{version}'\n")
    (directory / f"{name}--{version}.sql").write_text(script)


class Member(unittest.TestCase):
    def setUp(self):
        shutil.rmtree(DATA.parent, ignore_errors=True)
        run(PROGRAMS / "15/bin/initdb", "-N", "-A", "trust")
        (DATA / "postgresql.conf").rename(DATA / "postgresql.base.conf")
        run("tee", DATA / "postgresql.conf", text="include 'postgresql.base.conf'\n"
            "shared_preload_libraries = 'pg_stat_statements,set_user,pg_cron,pg_stat_kcache'\n")
        pg_ctl("start")
        self.addCleanup(pg_ctl, "-m", "immediate", "stop")
        for name in ("timescaledb", "pg_repack", "pgaudit"):
            self.addCleanup(uninstall, name)
        sql("create role app; create database shop owner app", "postgres")
        self.promote()
        sql("""set role app; create table film (id serial primary key, kind varchar(9) check (kind in ('a', 'b')));
            insert into film default values; create view films as select id, 1 from film where id between 1 and 5 and kind <> 'c'""")

    def promote(self):
        run("/scripts/post_init.sh", "zalandos", "postgres")
