"""Copies the rows and sequences that an extension marks as its user's, such as pg_partman's configuration.

Only its owner can publish such a table, and its rows can start work on the follower. So they are copied as part of a
switch, and the proof tries that copy in a transaction that it rolls back.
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
where extname = any (%(extensions)s::text[]) and nspname <> all (%(schemas)s::text[]) and relkind in ('r', 'S')
    and relnatts > 0
order by e.oid, place"""
# Writers wait for the copy.
LIMIT = "set statement_timeout = '3s'"
JOBS = "cron.job"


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
    return [each for each in found if with_excluded or each.schema != "cron" and each.plain_name not in migration.request["excludeTableData"]]


def refuse_jobs(migration: Migration) -> None:
    """A job names its role, and an ordinary role of the source can have the name of the cluster's superuser."""
    if "pg_cron" in extensions(migration) and JOBS not in migration.request["excludeTableData"] and migration.writer_is_source:
        raise Failure(f"pg_cron's jobs cannot be migrated. List {JOBS} in migration.excludeTableData, and schedule them again after the cutover")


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


def replace(session: Side, copy: Marked, columns: str, rows: list[bytes]) -> None:
    if copy.is_sequence:
        session.run("select setval(%s, %s, %s)", copy.name, *rows[0].decode().split())
    else:
        session.run(f"delete from only {copy.name} {copy.condition}")
        session.connection.cursor().copy_expert(f"copy {copy.name} ({columns}) from stdin", io.BytesIO(b"".join(rows)))


def copy_extension_rows(migration: Migration, *, is_rehearsal: bool = False) -> int:
    """Makes the follower's rows equal to the writer's, and returns their number.

    It deletes rows only in a relation that it has made equal before, so never rows that only one side ever had (S6).
    """
    refuse_jobs(migration)
    equalized = migration.state.get("extensionRelations", [])
    # A sequence is not rolled back.
    originals = [each for each in marked(migration.writer)
                 if (migration.writer_is_source or each.name in equalized) and not (is_rehearsal and each.is_sequence)]
    if not originals:
        return 0
    follower = migration.admin(migration.follower)
    copies = {each.name: each for each in marked(follower)}
    name, tasks = originals[0].plain_name, []
    try:
        with session_for(migration.writer, originals) as reader, session_for(follower, list(copies.values())) as session:
            reader.run(f"begin isolation level repeatable read read only; {LIMIT}")
            session.run(f"begin; {LIMIT}")
            for each in originals:
                name, rows = each.plain_name, read(reader, each, each.columns)
                if copy := copies.get(each.name):
                    tasks.append((copy, each.columns if rows else copy.columns, rows))
                elif rows:
                    raise Failure("the extension has no such table there")
            for copy, columns, rows in tasks:
                name, present = copy.plain_name, read(session, copy, columns)
                if set(present) - set(rows) and not copy.is_sequence and copy.name not in equalized:
                    raise Failure("that would delete rows which only the cluster has")
                if present != rows:
                    replace(session, copy, columns, rows)
            # A trigger or a foreign key may have changed a table that was equal.
            for copy, columns, rows in tasks:
                name = copy.plain_name
                if read(session, copy, columns) != rows:
                    raise Failure("they differ afterwards")
            session.run("rollback" if is_rehearsal else "commit")
    except (psycopg2.Error, Failure) as error:
        raise Failure(f"the rows of {name} cannot be copied to the {follower.name}: {reason(error)}."
                      " Correct that, or list the table in migration.excludeTableData") from None
    if not is_rehearsal:
        migration.save(extensionRelations=[copy.name for copy, _, _ in tasks])
    return sum(len(rows) for copy, _, rows in tasks if not copy.is_sequence)
