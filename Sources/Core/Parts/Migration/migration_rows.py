"""Reads the rows of migrated tables for the proof, without running the application's code as a superuser."""

import hashlib

from migration_sides import NAME, Migration, Side, quote
from migration_unprivileged import evaluator, rolled_back


class RowDigest:
    """Counts and hashes the output of COPY, which arrives one row at a time."""

    def __init__(self) -> None:
        self.count = self.total = 0

    def write(self, row: bytes) -> None:
        self.count += 1
        self.total += int.from_bytes(hashlib.blake2b(row, digest_size=8).digest(), "big")


class Snapshot:
    """One side's rows at one moment. A superuser reads each table as its owner."""

    def __init__(self, side: Side) -> None:
        self.side = side.another()
        self.owners = dict(side.relations(
            """relkind = 'r' and not relforcerowsecurity and has_table_privilege(relowner, r.oid, 'select')
            and has_schema_privilege(relowner, relnamespace, 'usage')""", "name, pg_get_userbyid(relowner)")) if side.is_superuser else {}
        self.evaluators = {owner: evaluator(self.side, owner) for owner in set(self.owners.values())}

    def take(self) -> None:
        self.side.run("begin isolation level repeatable read read only; select 1; savepoint start")

    def can_query(self, table: str) -> bool:
        return not self.side.is_superuser or table in self.owners

    def fingerprints(self, tables: dict[str, list[str]], streamed: set[str], as_bytes: bool) -> dict[str, tuple[int, int]]:
        """The number of rows in each table, and the sum of a 64-bit hash of each row's text. This ends the snapshot.

        The tables in `streamed` are hashed here, because COPY needs no query plan.
        """
        result = {}
        for table, names in tables.items():
            columns = ", ".join(map(quote, names))
            if table in streamed:
                digest = RowDigest()
                self.side.connection.cursor().copy_expert(f"copy {table} {columns and f'({columns})'} to stdout", digest)
                result[table] = digest.count, digest.total
            else:
                text = f"encode(convert_to(row({columns})::text, 'UTF8'), 'hex')" if as_bytes else f"row({columns})::text"
                query = f"""select count(*) || ' ' || coalesce(sum(hashtextextended({text} collate "C", 0)), 0) from only {table}"""
                owner = self.owners.get(table)
                count, total = (self.side.value(f"select {self.evaluators[owner]}(%s)", query) if owner else self.side.value(query)).split()
                result[table] = int(count), int(total)
            # This also releases the table's locks, of which thousands would not fit into the lock table.
            self.side.run("rollback to start")
        self.side.connection.close()
        return result


def outside_references(side: Side) -> list[tuple[str, str, str, str, str]]:
    """The foreign keys to rows that are not migrated: a key, both tables, their schemas, and a query for a violation."""
    tables = [oid for oid, in side.relations("relkind in ('r', 'p')", "oid")]
    return side.rows(
        """select format('FK CONSTRAINT %%s.%%s %%s', nspname, t.relname, conname), conrelid::regclass::text, confrelid::regclass::text,
            format('%%I, %%s', nspname, f.relnamespace::regnamespace),
            (select format('select ''found'' from %%s %%s a where (%%s) is not null and not exists (select from %%s b where %%s) limit 1',
                case t.relkind when 'r' then 'only' end, conrelid::regclass, string_agg(format('a.%%I', a.attname), ', '), confrelid::regclass,
                string_agg(format('b.%%I operator(%%s.%%s) a.%%I', b.attname, oprnamespace::regnamespace, oprname, a.attname), ' and '))
            from unnest(conkey, confkey, conpfeqop) k (own, other, operator) join pg_operator o on o.oid = k.operator
            join pg_attribute a on (a.attrelid, a.attnum) = (conrelid, own) join pg_attribute b on (b.attrelid, b.attnum) = (confrelid, other))
        from pg_constraint join pg_class t on t.oid = conrelid join pg_class f on f.oid = confrelid join pg_namespace n on n.oid = t.relnamespace
        where contype = 'f' and convalidated and conparentid = 0 and conrelid = any (%(tables)s::oid[])
        and not array(select confrelid union select relid from pg_partition_tree(confrelid)) <@ %(tables)s::oid[] order by 1""", {"tables": tables})


def broken_references(migration: Migration) -> list[str]:
    """Replication does not check foreign keys, so one that refers to excluded rows can be marked as valid and not hold."""
    cluster, reader, found = migration.cluster, f"{NAME}_reader", []
    for key, table, referenced, schemas, query in outside_references(cluster):
        if key in migration.request.get("acceptDifferences", []):
            continue
        with rolled_back(cluster):
            cluster.run(f"create role {reader} bypassrls; grant usage on schema {schemas} to {reader};"
                        f" grant select on {table}, {referenced} to {reader}")
            if cluster.value(f"select {evaluator(cluster, reader)}(%s)", query):
                found.append(f"{key} refers to rows that {referenced} lacks in the cluster")
    return found
