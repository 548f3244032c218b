#!/usr/bin/python3
"""The session in which Matriarch reads PostgreSQL as the superuser, on real servers."""

import os
import pathlib
import subprocess
import unittest

from test_database import Server
from test_migration import RECENT, needs_recent
from timeouts import FACTOR

SOURCES = pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Postgres/Database"
PROGRAM = "".join((SOURCES / name).read_text(encoding="utf-8") for name in ("reading_session.sh", "reading_query.sh"))


class ReadingSession(unittest.TestCase):
    def start(self, programs=None):
        self.server = Server(programs)
        self.addCleanup(self.server.stop)

    def read(self, query):
        variables = {"PGHOST": self.server.folder, "PGDATA": self.server.folder + "/data", "database": "postgres",
                     "programs": str(pathlib.Path(self.server.programs).parents[1]), "query": query}
        return subprocess.run(["sh", "-c", PROGRAM], env=os.environ | variables, text=True, stdout=subprocess.PIPE,
                              check=True, timeout=60 * FACTOR).stdout.strip()

    def test_the_search_path_of_the_database_is_ignored(self):
        self.start()
        self.server.sql("postgres", "alter database postgres set search_path = public, pg_catalog")
        self.assertEqual(self.read("show search_path"), "pg_catalog")

    @needs_recent
    def test_no_login_trigger_fires(self):
        self.start(RECENT)
        self.server.sql("postgres", "create table logins ()",
                        "create function note() returns event_trigger language plpgsql"
                        " as 'begin insert into public.logins default values; end'",
                        "create event trigger note on login execute function note()")
        self.assertEqual(self.read("select count(*) from public.logins"), "0")
        self.assertEqual(self.server.sql("postgres", "select count(*) from logins"), "1")


if __name__ == "__main__":
    unittest.main()
