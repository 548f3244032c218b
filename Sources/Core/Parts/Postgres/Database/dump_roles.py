"""Rewrites the SQL that pg_dump or pg_restore writes, for a cluster that has other roles and default privileges.

`migrate start` imports this module. `backup load` runs it as a filter, with the arguments that `main` describes.
"""

import json
import re
import sys
from collections.abc import Iterable, Iterator

NAME = r'(?:"(?:[^"]|"")*"|[^\s",;]+)'
NAMES = rf"{NAME}(?:, {NAME})*"
TOKEN = re.compile(r"""--|/\*|(?<![\w$])[eE]'|'|"|(?<![\w$])\$(?:[^\W\d]\w*)?\$|;""")
# What ends the text that each token begins. A dollar quote ends with its own token.
ENDS = {"--": r".*", "/*": r".*?\*/", "'": r"[^']*'", '"': r'[^"]*"', "e'": r"(?:[^'\\]|\\.|'')*'(?!')"}
QUOTED = re.compile(r'"(?:[^"]|"")*"')
# The named groups are rewritten. Statements are matched with their quoted names blanked out.
PATTERNS = [re.compile(pattern, re.DOTALL) for pattern in (
    rf"ALTER [^\n]* OWNER TO (?P<owner>{NAME});\s*$",
    rf"SET SESSION AUTHORIZATION (?!DEFAULT;)(?P<owner>{NAME});",
    rf"ALTER DEFAULT PRIVILEGES FOR ROLE (?P<creator>{NAME}) .* (?:TO|FROM) (?P<roles>{NAME})(?: WITH GRANT OPTION)?;",
    rf"(?:GRANT|REVOKE) .* (?:TO|FROM) (?P<roles>{NAME})(?: WITH GRANT OPTION)?;",
    rf"CREATE POLICY {NAME} ON \S+(?: AS \w+)?(?: FOR \w+)? TO (?P<roles>{NAMES})",
    rf"(?:CREATE USER MAPPING|DROP USER MAPPING IF EXISTS) FOR (?P<roles>{NAME})",
)]

# A dump assumes that a new object has only PostgreSQL's built-in privileges. Both statements belong into the loading
# transaction. The groups for the manifest's `reads` and `writes` keep their default privileges.
SUSPEND_DEFAULT_PRIVILEGES = """
DO $$ DECLARE d record; resume text := ''; BEGIN
FOR d IN SELECT concat('ALTER DEFAULT PRIVILEGES FOR ROLE ', defaclrole::regrole, ' IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace) AS head,
    privilege_type || ' ON ' || ('{"r": "TABLES", "S": "SEQUENCES", "f": "ROUTINES", "T": "TYPES", "n": "SCHEMAS", "L": "LARGE OBJECTS"}'::json
        ->> defaclobjtype::text) AS privilege,
    CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS role, CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END AS option
    FROM pg_default_acl, unnest(defaclacl) item, aclexplode(ARRAY[item]) WHERE pg_get_userbyid(defaclrole) = current_user
    AND grantee <> defaclrole AND pg_get_userbyid(grantee) !~ '^(reads|writes):' AND NOT (grantee = 0 AND defaclobjtype IN ('f', 'T'))
LOOP
    EXECUTE format('%s REVOKE %s FROM %s', d.head, d.privilege, d.role);
    resume := resume || format('%s GRANT %s TO %s %s;', d.head, d.privilege, d.role, d.option);
END LOOP;
PERFORM set_config('matriarch.default_privileges', resume, true);
END $$;
"""
RESUME_DEFAULT_PRIVILEGES = "DO $$ BEGIN EXECUTE pg_catalog.current_setting('matriarch.default_privileges'); END $$;\n"


def pieces(lines: Iterable[str]) -> Iterator[tuple[bool, str]]:
    """Splits a dump into statements (True), and comments, psql commands and rows (False). No text is lost."""
    statement: list[str] = []
    end: re.Pattern[str] | None = None
    is_copying = False
    for line in lines:
        if is_copying or not statement and line.startswith(("--", "\\", "\n")):
            is_copying = is_copying and line != "\\.\n"
            yield False, line
            continue
        statement.append(line)
        position, is_complete = 0, False
        while found := end.match(line, position) if end else TOKEN.search(line, position):
            position, token = found.end(), found[0]
            is_complete = end is None and token == ";"
            if end or is_complete:
                end = None
            else:
                end = re.compile(ENDS.get(token.lower()) or ".*?" + re.escape(token), re.DOTALL)
        if is_complete and not line[position:].strip():
            text = "".join(statement)
            statement.clear()
            is_copying = text.startswith("COPY ") and text.rstrip().endswith(" FROM stdin;")
            yield True, text
    if statement:
        yield False, "".join(statement)


class RoleMap:
    """Maps the roles of a dump. A role that is neither mapped nor known is replaced or dropped."""

    def __init__(self, mapped: dict[str, str | None], known: Iterable[str], default_owner: str) -> None:
        """`mapped` has None for a role whose privileges are dropped. `default_owner` gets the objects of such roles."""
        self.targets: dict[str, str | None] = {**{name: name for name in known}, **mapped}
        self.default_owner = default_owner
        # What was changed, as sentences for the user.
        self.changes: set[str] = set()
        self.unused = set(mapped)

    def target(self, word: str, is_owner: bool, is_canonical: bool) -> str | None:
        if word in ("PUBLIC", "public"):
            return word
        name = word[1:-1].replace('""', '"') if word[0] in "\"'" else word
        target = self.targets.get(name)
        self.unused.discard(name)
        if target is None and is_owner:
            target = self.default_owner
            self.changes.add(f"the objects of the role {name} belong to {target}")
        elif target is None:
            self.changes.add(f"the privileges of the role {name} are dropped")
            return None
        elif target != name:
            self.changes.add(f"the role {name} is mapped to {target}")
        return word if target == name and not is_canonical else '"' + target.replace('"', '""') + '"'

    def rewrite(self, statement: str, is_canonical: bool = False) -> str:
        """The statement with mapped roles; empty if it is only about roles that are dropped.

        With `is_canonical`, the same roles always have the same text.
        """
        blanked = QUOTED.sub(lambda name: '"' + "_" * (len(name[0]) - 2) + '"', statement)
        found = next(filter(None, (pattern.match(blanked) for pattern in PATTERNS)), None)
        if not found:
            return statement
        for group in sorted(found.groupdict(), key=found.start, reverse=True):
            start, end = found.span(group)
            targets = [self.target(word, group == "owner", is_canonical) for word in re.findall(NAME, statement[start:end])]
            if not any(targets):
                return ""
            names = list(filter(None, targets))
            statement = statement[:start] + ", ".join(sorted(set(names)) if is_canonical else names) + statement[end:]
        return statement


def for_existing_database(statement: str) -> str:
    """Adapts a statement of `pg_restore --single-transaction` to a database that Matriarch has prepared."""
    if statement == "BEGIN;\n":
        return statement + "SET ROLE NONE;" + SUSPEND_DEFAULT_PRIVILEGES
    if statement == "COMMIT;\n":
        return RESUME_DEFAULT_PRIVILEGES + statement
    if statement.startswith("CREATE SCHEMA "):
        return "CREATE SCHEMA IF NOT EXISTS" + statement.removeprefix("CREATE SCHEMA")
    # A partition's index or constraint goes only with its table, and a schema may have objects that the dump lacks.
    if re.match(r"DROP (INDEX|SCHEMA) |ALTER TABLE IF EXISTS .* DROP CONSTRAINT ", statement):
        body = f"BEGIN {statement} EXCEPTION WHEN invalid_table_definition OR dependent_objects_still_exist THEN END"
        return "DO E'" + body.replace("\\", "\\\\").replace("'", "''") + "';\n"
    return statement


def main() -> None:
    """Arguments: `rewrite` or `describe`, a JSON list of the known roles, the default owner, and OLD=NEW pairs."""
    mode, known, owner, *pairs = sys.argv[1:]
    mapped: dict[str, str | None] = {}
    for old, _, new in (pair.rpartition("=") for pair in pairs):
        if new != "drop" and new not in json.loads(known):
            sys.exit(f"matriarch: --map-role names the role {new}, which does not exist")
        mapped[old] = None if new == "drop" else new
    roles = RoleMap(mapped, json.loads(known), owner)
    # Rows pass through byte for byte, whatever their encoding is.
    lines = (line.decode(errors="surrogateescape") for line in sys.stdin.buffer)
    for is_statement, text in pieces(lines):
        text = for_existing_database(roles.rewrite(text)) if is_statement else text
        if mode == "rewrite":
            sys.stdout.buffer.write(text.encode(errors="surrogateescape"))
    if mode == "describe":
        roles.changes |= {f"--map-role has no effect on {name}, which the dump does not name" for name in roles.unused}
        sys.stdout.buffer.write("".join(f"matriarch: {change}\n" for change in sorted(roles.changes)).encode(
            errors="surrogateescape"))


if __name__ == "__main__":
    main()
