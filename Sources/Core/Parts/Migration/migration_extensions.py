"""Copies the rows and sequences that an extension marks as its user's, such as pg_partman's configuration.

Only its owner can publish such a table, and its rows can start work, as pg_cron's jobs do. So they are copied when a
switch has stopped the writers, and the proof tries that copy in a transaction that it rolls back.
"""

import io
from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import NamedTuple

import psycopg2  # type: ignore[import-untyped]
from migration_schema import extensions
from migration_sides import RELATION_NAME, Failure, Migration, Side, reason
from migration_unprivileged import prepare_worker, worker_session

MARKED = f"""
select {RELATION_NAME}, nspname || '.' || relname, relnamespace::regnamespace::text, relkind = 'S', condition,
    (select string_agg(quote_ident(attname), ', ' order by attname) from pg_attribute
        where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''),
    (select rolsuper from pg_roles where oid = relowner),
    has_table_privilege(c.oid, 'select') and has_schema_privilege(n.oid, 'usage') and not row_security_active(c.oid)
from pg_extension e, unnest(extconfig, extcondition) with ordinality marked (relid, condition, place)
join pg_class c on c.oid = relid join pg_namespace n on n.oid = relnamespace
where extname = any (%(extensions)s::text[]) and nspname <> all (%(schemas)s::text[]) and relkind in ('r', 'S') order by e.oid, place"""


class Marked(NamedTuple):
    """A relation from `pg_extension_config_dump`. Its condition is a WHERE clause, or empty."""

    name: str
    plain_name: str
    schema: str
    is_sequence: bool
    condition: str
    columns: str
    is_superusers: bool
    is_readable: bool


def marked(side: Side, *, with_excluded: bool = False) -> list[Marked]:
    migration = side.migration
    found = map(Marked._make, side.rows(MARKED, {
        "extensions": list(extensions(migration)), "schemas": migration.request["excludeSchemas"], "keywords": migration.keywords}))
    return [each for each in found if with_excluded or each.plain_name not in migration.request["excludeTableData"]]


@contextmanager
def session_for(side: Side, relations: list[Marked]) -> Iterator[Side]:
    """A session that runs no code of an ordinary role as a superuser (S17)."""
    if side.is_superuser and not all(each.is_superusers for each in relations):
        role = prepare_worker(side)
        for each in relations:
            side.run(f"grant usage on schema {each.schema} to {role}; grant all on {each.name} to {role}")
        with worker_session(side) as session:
            yield session
    else:
        session = side.another()
        with closing(session.connection):
            if session.is_superuser:
                session.run("set session_replication_role = replica")
            yield session


def read(session: Side, relation: Marked, columns: str) -> list[bytes]:
    """The rows in COPY's text format, which has one line for each."""
    lines = io.BytesIO()
    columns = "last_value, is_called" if relation.is_sequence else columns
    session.connection.cursor().copy_expert(f"copy (select {columns} from only {relation.name} {relation.condition}\n) to stdout", lines)
    return sorted(lines.getvalue().splitlines(keepends=True))


def copy_extension_rows(migration: Migration, *, is_rehearsal: bool = False) -> int:
    """Makes the follower's rows equal to the writer's, and returns their number."""
    originals = marked(migration.writer)
    if not originals:
        return 0
    follower = migration.admin(migration.follower)
    copies = {each.name: each for each in marked(follower)}
    name = originals[0].plain_name
    try:
        with session_for(migration.writer, originals) as reader, session_for(follower, list(copies.values())) as session:
            wanted = {}
            reader.run("begin isolation level repeatable read read only")
            for each in originals:
                name = each.plain_name
                if rows := read(reader, each, each.columns):
                    wanted[each.name] = rows
                    if each.name not in copies:
                        raise Failure("the extension has no such table there")
            session.run("begin; set local lock_timeout = '2s'")
            pairs = [(copies[each.name], each.columns if each.name in wanted else copies[each.name].columns, wanted.get(each.name, []))
                     for each in originals if each.name in copies]
            for copy, columns, rows in pairs:
                name = copy.plain_name
                if read(session, copy, columns) == rows:
                    continue
                if copy.is_sequence:
                    session.run("select setval(%s, %s, %s)", copy.name, *rows[0].decode().split())
                else:
                    session.run(f"delete from only {copy.name} {copy.condition}")
                    session.connection.cursor().copy_expert(f"copy {copy.name} ({columns}) from stdin", io.BytesIO(b"".join(rows)))
            # A trigger or a foreign key may have changed a table that was equal.
            for copy, columns, rows in pairs:
                name = copy.plain_name
                if read(session, copy, columns) != rows:
                    raise Failure("they differ afterwards")
            session.run("rollback" if is_rehearsal else "commit")
            return sum(len(rows) for copy, _, rows in pairs if not copy.is_sequence)
    except (psycopg2.Error, Failure) as error:
        raise Failure(f"the rows of {name} cannot be copied to the {follower.name}: {reason(error)}."
                      " Correct that, or list the table in migration.excludeTableData") from None
