"""Rewrites the roles in the SQL that pg_dump or pg_restore writes, for a cluster that has other roles.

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
# The groups `owner` and `roles` are rewritten. Statements are matched with their quoted names blanked out.
PATTERNS = [re.compile(pattern, re.DOTALL) for pattern in (
    rf"ALTER [^\n]* OWNER TO (?P<owner>{NAME});\s*$",
    rf"SET SESSION AUTHORIZATION (?!DEFAULT;)(?P<owner>{NAME});",
    rf"ALTER DEFAULT PRIVILEGES FOR ROLE (?P<owner>{NAME}) .* (?:TO|FROM) (?P<roles>{NAME})(?: WITH GRANT OPTION)?;",
    rf"(?:GRANT|REVOKE) .* (?:TO|FROM) (?P<roles>{NAME})(?: WITH GRANT OPTION)?;",
    rf"CREATE POLICY {NAME} ON \S+(?: AS \w+)?(?: FOR \w+)? TO (?P<roles>{NAMES})",
    rf"(?:CREATE USER MAPPING|DROP USER MAPPING IF EXISTS) FOR (?P<roles>{NAME})",
)]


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

    def target(self, word: str, is_owner: bool) -> str | None:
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
        return word if target == name else '"' + target.replace('"', '""') + '"'

    def rewrite(self, statement: str) -> str:
        """The statement with mapped roles; empty if it is only about roles that are dropped."""
        blanked = QUOTED.sub(lambda name: '"' + "_" * (len(name[0]) - 2) + '"', statement)
        found = next(filter(None, (pattern.match(blanked) for pattern in PATTERNS)), None)
        if not found:
            return statement
        for group in sorted(found.groupdict(), key=found.start, reverse=True):
            start, end = found.span(group)
            targets = [self.target(word, group == "owner") for word in re.findall(NAME, statement[start:end])]
            if not any(targets):
                return ""
            statement = statement[:start] + ", ".join(filter(None, targets)) + statement[end:]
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
        text = roles.rewrite(text) if is_statement else text
        if mode == "rewrite":
            sys.stdout.buffer.write(text.encode(errors="surrogateescape"))
    if mode == "describe":
        roles.changes |= {f"--map-role has no effect on {name}, which the dump does not name" for name in roles.unused}
        sys.stdout.buffer.write("".join(f"matriarch: {change}\n" for change in sorted(roles.changes)).encode(
            errors="surrogateescape"))


if __name__ == "__main__":
    main()
