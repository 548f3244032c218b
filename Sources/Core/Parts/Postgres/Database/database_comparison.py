"""Describes a database without its rows, and compares two descriptions. Nothing here changes a database.

Definitions come from pg_dump, so they cover every kind of object that PostgreSQL has. Privileges, memberships and
settings come from the catalogs, because a dump states privileges only relative to defaults, and omits the others.
Every fact has a key such as `INDEX public.film_title`, by which messages and the manifest name it.
"""

import difflib
import hashlib
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from dump_roles import RoleMap, pieces

# Runs a query with its parameters, and returns the rows.
Query = Callable[[str, Any], list[Any]]
HEADER = re.compile(r"-- Name: (.*); Type: ([A-Z ]+); Schema: (.*); Owner: .*\n")
CAST = r'::(?:"[^"]*"|\w+)(?: varying| precision)?(?:\([\d,]+\))?(?: with(?:out)? time zone)?(?:\[\])*'


@dataclass
class Entry:
    """One object in a dump."""

    name: str
    kind: str
    schema: str
    statements: list[str] = field(default_factory=list)

    @property
    def key(self) -> str:
        return f"{self.kind} {self.name}" if self.schema == "-" else f"{self.kind} {self.schema}.{self.name}"


def unquoted(name: str) -> str:
    """The name without the quotes around lowercase words, which each version needs for other keywords."""
    return re.sub(r'(?:"[^"]*")+', lambda word: word[0][1:-1] if re.fullmatch('"[a-z_]+"', word[0]) else word[0], name)


def outline(definition: str) -> str:
    """Ignores how PostgreSQL prints an expression: which names it qualifies, and where it puts casts and parentheses.

    This also hides a change of precedence, so it is only for cases in which no exact comparison is possible.
    """
    text = re.sub(r'("[^"]*"|\b[a-z_]\w*)\.| AS "\?column\?"', "", definition)
    lines = [re.findall(rf"'[^']*'|{CAST}|\w+|[-+*/<>=~!|&]+", line) for line in text.split("\n")]
    return "\n".join(" ".join([word for word in words if not word.startswith("::")]
                              + sorted({word.rstrip("[]") for word in words if word.startswith("::")})) for words in lines)


def entries(dump: str) -> list[Entry]:
    """Splits a plain schema dump. Each entry can run without the settings of the entries before it."""
    found: list[Entry] = []
    method = heap = "SET default_table_access_method = heap;\n"
    # Only a line feed ends a line of a dump.
    for is_statement, text in pieces(re.findall(r"[^\n]*\n", dump)):
        if not is_statement:
            if header := HEADER.fullmatch(text):
                found.append(Entry(unquoted(header[1]), header[2], header[3]))
        elif text.startswith("SET default_table_access_method"):
            method = text
        elif found:
            has_method = method != heap and re.match("CREATE (UNLOGGED )?(TABLE|MATERIALIZED) ", text)
            found[-1].statements += [method, text, heap] if has_method else [text]
    return found


def definitions(dump: list[Entry], roles: RoleMap) -> dict[str, str]:
    """The definition and the owner of each object."""
    facts: dict[str, str] = {}
    for entry in dump:
        if entry.kind in ("ACL", "DEFAULT ACL"):
            continue
        for statement in filter(None, (roles.rewrite(text, is_canonical=True) for text in entry.statements)):
            if owner := re.fullmatch(r'ALTER .* OWNER TO "(.*)";\n', statement):
                facts[f"OWNER OF {entry.key}"] = owner[1]
                continue
            if entry.kind == "TABLE":
                # Only PostgreSQL 18 and later name these constraints.
                statement = re.sub(r' CONSTRAINT (\w+|"[^"]*")(?= NOT NULL)', "", statement)
            facts[entry.key] = facts.get(entry.key, "") + statement
    return facts


def deviations(old: str, new: str) -> tuple[str, str]:
    """Two digests of how two definitions differ. Both stay the same if each definition gets the same new line, such as
    a column. The first also survives a renaming, and the second is the one that earlier releases recorded."""
    lines = [[line.rstrip(",") for line in text.split("\n")] for text in (old, new)]
    common = set(lines[0]) & set(lines[1])
    shared = [[line for line in side if line in common] for side in lines]
    own = [[line for line in side if line not in common] for side in lines] if shared[0] == shared[1] else lines
    first, second = (re.findall(r"""'[^']*'|"[^"]*"|\w+|\S""", "\n".join(side)) for side in own)
    edits = [(first[a:b], second[c:d]) for kind, a, b, c, d in difflib.SequenceMatcher(None, first, second).get_opcodes()
             if kind != "equal"]
    by_word, by_line = (hashlib.sha256(repr(value).encode()).hexdigest()[:16] for value in (edits, own))
    return by_word, by_line


class Grant(NamedTuple):
    role: str
    privilege: str
    is_grantable: bool


def describe(grants: set[Grant]) -> str:
    return "\n".join(f"{privilege}{' WITH GRANT OPTION' * is_grantable} for {role}" for role, privilege, is_grantable in sorted(grants))


class Access(NamedTuple):
    """Who may use an object. `target` and `column` name the object as GRANT does."""

    target: str
    column: str
    owner: str
    grants: set[Grant]


PRIVILEGES = """
with relations as (select oid, relnamespace, relowner, relacl, relkind from pg_class where relkind in ('r', 'p', 'v', 'm', 'f', 'S')),
objects (catalog, oid, schema, target, part, owner, acl, kind) as (
    select 'pg_class', oid, relnamespace, case relkind when 'S' then 'SEQUENCE ' else 'TABLE ' end || oid::regclass, '',
        relowner, relacl, case relkind when 'S' then 's' else 'r' end from relations
    union all select 'pg_class', oid, relnamespace, 'TABLE ' || oid::regclass, format(' (%%I)', attname), relowner, attacl, 'c'
        from relations join pg_attribute on attrelid = oid where attacl is not null and not attisdropped
    union all select 'pg_proc', oid, pronamespace, 'ROUTINE ' || oid::regprocedure, '', proowner, proacl, 'f' from pg_proc
    union all select 'pg_type', oid, typnamespace, 'TYPE ' || oid::regtype, '', typowner, typacl, 'T' from pg_type
    union all select 'pg_namespace', oid, oid, 'SCHEMA ' || oid::regnamespace, '', nspowner, nspacl, 'n' from pg_namespace
    union all select 'pg_foreign_server', oid, null, format('FOREIGN SERVER %%I', srvname), '', srvowner, srvacl, 'S' from pg_foreign_server
    union all select 'pg_foreign_data_wrapper', oid, null, format('FOREIGN DATA WRAPPER %%I', fdwname), '', fdwowner, fdwacl, 'F'
        from pg_foreign_data_wrapper
    union all select 'pg_language', oid, null, format('LANGUAGE %%I', lanname), '', lanowner, lanacl, 'l' from pg_language where lanispl
    union all select 'pg_database', oid, null, 'DATABASE', '', datdba, datacl, 'd' from pg_database where datname = current_database()
    union all select 'pg_default_acl', oid, nullif(defaclnamespace, 0), concat('NEW ',
        '{"r": "TABLES", "S": "SEQUENCES", "f": "ROUTINES", "T": "TYPES", "n": "SCHEMAS", "L": "LARGE OBJECTS"}'::json
        ->> defaclobjtype::text, ' IN ' || nullif(defaclnamespace, 0)::regnamespace), '', defaclrole, defaclacl, null from pg_default_acl)
select target, part, pg_get_userbyid(owner), (select json_agg(json_build_array(
        case grantee when 0 then 'public' else pg_get_userbyid(grantee) end, privilege_type, is_grantable))
    from unnest(coalesce(acl, acldefault(kind::"char", owner))) item, aclexplode(array[item]))
from objects where (schema is null or schema in (select oid from pg_namespace where nspname = any (%s)))
    and not exists (select from pg_depend where (classid, objid) = (catalog::regclass, objects.oid)
        and (deptype = 'e' or deptype = 'i' and catalog <> 'pg_class'))
"""


def privileges(query: Query, schemas: list[str]) -> list[Access]:
    """The privileges in force, with PostgreSQL's defaults spelled out. Default privileges have a target `NEW …`."""
    return [Access(target, column, owner, {Grant(*grant) for grant in grants or []})
            for target, column, owner, grants in query(PRIVILEGES, [schemas])]


def memberships(query: Query, roles: list[str]) -> list[tuple[str, str, bool]]:
    """Each direct or indirect membership of these roles: the member, the group, and whether privileges are inherited."""
    return query(
        """select m.rolname, g.rolname, pg_has_role(m.oid, g.oid, 'usage') from pg_roles m, pg_roles g
        where m.rolname = any (%s) and not m.rolsuper and m.oid <> g.oid and g.rolname <> 'pg_database_owner'
        and pg_has_role(m.oid, g.oid, case when current_setting('server_version_num')::int < 160000 then 'member' else 'usage, set' end)""",
        [roles])


def settings(query: Query) -> dict[tuple[str, str], str]:
    """The settings that apply in this database, by role and name. The role of the database's own settings is empty."""
    rows = query(
        """select case setrole when 0 then '' else pg_get_userbyid(setrole) end, unnest(setconfig) from pg_db_role_setting
        where setdatabase in (0, (select oid from pg_database where datname = current_database())) order by setdatabase""", None)
    return {(role, text.partition("=")[0].lower()): text.partition("=")[2] for role, text in rows}


def setting_key(role: str, name: str) -> str:
    return f"SETTING {name} OF {f'ROLE {role}' if role else 'DATABASE'}"


def catalog_stamp(query: Query) -> str:
    """A text that changes with any DDL, and is much faster to get than a dump.

    It ignores what applications and autovacuum change all the time: temporary objects, statistics and file names.
    """
    catalogs = query(
        """select relname, min(attname::text) filter (where attname ~ 'namespace$'),
            (array_agg(attname::text order by attnum) filter (where attname ~ 'relid$|^ev_class$'))[1]
        from pg_class c join pg_attribute on attrelid = c.oid where relnamespace = 'pg_catalog'::regnamespace and relkind = 'r'
        and has_table_privilege(c.oid, 'select')
        and relname !~ '^pg_((sh)?depend|statistic$|statistic_ext_data|largeobject|subscription|publication|replication|authid)'
        group by 1 order by 1""", None)
    parts = ["(select sum(hashtext(row(rolname, rolsuper, rolinherit, rolbypassrls, rolcanlogin)::text)) from pg_roles)"]
    for name, schema, relation in catalogs:
        schema = "oid" if name == "pg_namespace" else schema
        condition = f"{schema} not in (table transient)" if schema else f"{relation} not in (table relations)" if relation else "true"
        version = "xmin" if name != "pg_class" else (
            "row(oid, relname, relnamespace, relowner, relacl, relam, relrowsecurity, relforcerowsecurity, relreplident,"
            " relpersistence, reloptions, relpartbound)")
        parts.append(f"(select sum(hashtext({version}::text)) from {name} where {condition})")
    return str(query(
        f"""with transient as (select oid from pg_namespace where nspname ~ '^pg_(temp|toast)'),
        relations as (select oid from pg_class where relnamespace in (table transient))
        select md5(array[{', '.join(parts)}]::text)""", None)[0][0])


def differences(old: dict[str, str], new: dict[str, str], names: tuple[str, str]) -> dict[str, str]:
    """A clause for each key that differs. Definitions and settings are not quoted, because they can contain secrets."""
    found = {}
    for key in sorted({*old, *new}):
        if old.get(key) == new.get(key) or key.startswith("OWNER OF ") and not (key in old and key in new):
            continue
        if key.startswith(("OWNER OF ", "PRIVILEGES ON ", "ROLE ")):
            lines = [set(facts.get(key, "").splitlines()) for facts in (old, new)]
            found[key] = f"{key}: " + "; ".join(
                f"{', '.join(sorted(own - other))} only in the {name}"
                for name, own, other in zip(names, lines, reversed(lines), strict=True) if own - other)
        elif key in old and key in new:
            found[key] = f"{key} differs between the {names[0]} and the {names[1]}"
        else:
            found[key] = f"{key} is missing in the {names[key in old]}"
    return found
