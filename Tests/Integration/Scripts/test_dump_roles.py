#!/usr/bin/python3
"""The filter that maps the roles of a dump. It must never change a function's body, a comment or a row."""

import pathlib
import random
import runpy
import unittest

MODULE = runpy.run_path(str(pathlib.Path(__file__).parents[3] / "Sources/Core/Parts/Postgres/Database/dump_roles.py"))
GRANT = "GRANT SELECT ON TABLE public.t TO old;\n"


def rewrite(text):
    roles = MODULE["RoleMap"]({"old": "new"}, ["kept"], "app")
    lines = [line + "\n" for line in text.split("\n")[:-1]] + [text.rpartition("\n")[2]]
    return "".join(roles.rewrite(piece) if is_statement else piece for is_statement, piece in MODULE["pieces"](lines))


class DumpRoleTests(unittest.TestCase):
    def test_each_kind_of_statement(self):
        for before, after in [
            ('ALTER TABLE public."a OWNER TO b" OWNER TO old;', 'ALTER TABLE public."a OWNER TO b" OWNER TO "new";'),
            ('ALTER SCHEMA s OWNER TO "Some ""one""";', 'ALTER SCHEMA s OWNER TO "app";'),
            ("GRANT ALL ON SCHEMA s TO old WITH GRANT OPTION;", 'GRANT ALL ON SCHEMA s TO "new" WITH GRANT OPTION;'),
            ("REVOKE ALL ON FUNCTION f() FROM PUBLIC;", "REVOKE ALL ON FUNCTION f() FROM PUBLIC;"),
            ("ALTER DEFAULT PRIVILEGES FOR ROLE old GRANT SELECT ON TABLES  TO kept;",
             'ALTER DEFAULT PRIVILEGES FOR ROLE "new" GRANT SELECT ON TABLES  TO kept;'),
            ("CREATE POLICY p ON s.t FOR SELECT TO gone, old USING ((a = ' TO old'));",
             """CREATE POLICY p ON s.t FOR SELECT TO "new" USING ((a = ' TO old'));"""),
            ("CREATE POLICY p ON s.t USING ((a SIMILAR TO old));", "CREATE POLICY p ON s.t USING ((a SIMILAR TO old));"),
            ("SET SESSION AUTHORIZATION old;", 'SET SESSION AUTHORIZATION "new";'),
        ]:
            self.assertEqual(rewrite(before + "\n"), after + "\n")
        self.assertEqual(rewrite("GRANT SELECT ON TABLE t TO gone;\nCREATE POLICY p ON t TO gone;\n"), "")

    def test_quoted_text_and_rows_stay_whatever_they_contain(self):
        chance = random.Random(73)
        parts = [GRANT, "\n", "'", '"', ";", ";\n", "$$", "$a$", "--", "/*", "\\", "é", "\r", "COPY t FROM stdin;\n"]
        for _ in range(2000):
            text = "".join(chance.choices(parts, k=chance.randrange(8)))
            quoted = chance.choice([
                "COMMENT ON TABLE t IS '" + text.replace("'", "''") + "';\n",
                "COMMENT ON TABLE t IS E'" + text.replace("\\", "\\\\").replace("'", "''") + "';\n",
                'CREATE TABLE "' + text.replace('"', '""') + '" ();\n',
                f"CREATE FUNCTION f() AS $_${text} $_$;\n",
                f"COPY t (a) FROM stdin;\n{text}\n\\.\n",
                "-- " + text.replace("\n", " ") + "\n"])
            self.assertEqual(rewrite(quoted + GRANT), quoted + GRANT.replace("old", '"new"'), repr(quoted))

    def test_any_text_without_a_role_passes_unchanged(self):
        chance = random.Random(73)
        for _ in range(2000):
            text = "".join(chance.choices(["'", "E'", '"', "$$", "$", "/*", "*/", "--", ";", "\n", "\\", "a "], k=12))
            self.assertEqual(rewrite(text), text)


if __name__ == "__main__":
    unittest.main()
