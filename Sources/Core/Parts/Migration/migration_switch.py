"""The proof, the cutover and the rollback: the actions that briefly stop all writes."""

import secrets
import time
from concurrent.futures import ThreadPoolExecutor

import psycopg2.extensions  # type: ignore[import-untyped]
from migration_copy import drop_subscription, publish_tables, refresh_views, settle
from migration_fence import add_triggers, install, writes_stopped
from migration_rows import Snapshot, broken_references
from migration_schema import compare, stamp
from migration_sides import CLOSED, MARKER, NAME, RECLAIMED, Failure, Migration, Side, quote, reason, wait_until
from migration_unprivileged import confine_subscription, drop_role

# In seconds: how long writers wait for the last change to arrive, and for the new slot.
ARRIVAL, SLOT = 3, 2
# A switch that takes more seconds is reverted, because a pooler waits only 8 s for the outcome (pooler_route.sh).
LONGEST_SWITCH = 7


def send_marker(migration: Migration, seconds: float) -> bool:
    """Whether a change that is committed now reaches the follower in time. All earlier changes precede it."""
    value = secrets.token_hex(8)
    migration.writer.run(f"update {MARKER} set value = %s", value)
    return wait_until(lambda: migration.follower.value(f"select value from {MARKER}") == value, seconds)


def catch_up(migration: Migration) -> None:
    """Waits until the lag is so small that writers need not wait long."""
    deadline = time.monotonic() + 60
    while (began := time.monotonic()) < deadline:
        if send_marker(migration, deadline - began) and time.monotonic() - began < 0.5:
            return
    cause = "; ".join(migration.schema_changes()[:5]) or migration.last_error()
    raise Failure(f"the {migration.follower.name} did not catch up with the {migration.writer.name} within 60 s"
                  + (f": {cause}" if cause else ". See matriarch migrate status"))


def await_last_change(migration: Migration) -> None:
    if not send_marker(migration, ARRIVAL):
        raise Failure(f"the last change did not reach the {migration.follower.name} within {ARRIVAL} s")


def prove(migration: Migration) -> None:
    """Compares all tables at one common moment, and then everything else, and records the result."""
    migration.save(proof=None)
    timeline, schema, tables = migration.timeline, migration.schema_digest(), migration.cluster.tables_digest()
    snapshots = [Snapshot(migration.writer), Snapshot(migration.follower)]
    sides = [snapshot.side for snapshot in snapshots]
    catch_up(migration)
    with writes_stopped(migration.writer):
        await_last_change(migration)
        for snapshot in snapshots:
            snapshot.take()
    written, followed = (side.tables() for side in sides)
    # Each side computes generated columns itself, and another version may stem a word differently, for example.
    replicated = dict(sides[0].relations("relkind = 'r'", """name, array(select attname::text from pg_attribute
        where attrelid = r.oid and attnum > 0 and not attisdropped and attgenerated = '')"""))
    comparable = {table: replicated[table] for table, columns in written.items() if followed.get(table) == columns}
    streamed = {table for table in comparable if not all(snapshot.can_query(table) for snapshot in snapshots)}
    as_bytes = len({side.value("show server_encoding") for side in sides}) > 1
    with ThreadPoolExecutor(2) as pool:
        old, new = pool.map(lambda snapshot: snapshot.fingerprints(comparable, streamed, as_bytes), snapshots)
    problems = {}
    for table in written:
        if table not in comparable:
            problems[table] = f"{'has other columns' if table in followed else 'is missing'} in the {sides[1].name}"
        elif old[table][0] != new[table][0]:
            problems[table] = f"has {old[table][0]} rows in the {sides[0].name} and {new[table][0]} in the {sides[1].name}"
        elif old[table] != new[table]:
            problems[table] = "has the same number of rows on both sides, but their values differ"
    migration.save(provenTables=tables, proof=dict(
        id=secrets.token_hex(8), timeline=timeline, schema=schema, finishedAt=int(time.time()), tables=len(written),
        rows=sum(count for count, _ in old.values()), differing=list(problems),
        problems=[f"the table {table} {problem}" for table, problem in problems.items()] or compare(migration)))


def prepare_rollback(migration: Migration) -> None:
    """Creates the source's subscription to the cluster, disabled. This proves that the source can reach the cluster."""
    cluster, admin = migration.cluster, migration.source_admin
    publish_tables(migration, cluster)
    drop_subscription(admin)
    password = secrets.token_hex(24)
    drop_role(cluster, NAME)
    cluster.run("set local password_encryption = 'scram-sha-256';"
                f" create role {NAME} login replication bypassrls in role pg_read_all_data password %s", password)
    cluster.run(f"grant connect on database {quote(migration.request['database'])} to {NAME}")
    # The source does not have the cluster's CA. Channel binding makes the server prove that it knows the password.
    address = psycopg2.extensions.make_dsn(
        **migration.request["cluster"], dbname=migration.request["database"], user=NAME, password=password,
        connect_timeout="5")
    try:
        admin.run(f"create subscription {NAME} connection %s publication {NAME} with"
                  " (enabled = false, create_slot = false, copy_data = false, slot_name = %s)",
                  address, cluster.slot)
    except psycopg2.Error as error:
        raise Failure(f"the source cannot subscribe to the cluster: {reason(error)}. Allow the source to connect to"
                      " HAProxy (firewall.clients), or pass --accept no-rollback") from None
    confine_subscription(admin)


def require_equal(problems: list[str]) -> None:
    if problems:
        raise Failure(f"the databases differ: {'; '.join(problems[:10])}. Correct that, or see migration.acceptDifferences")


def prepare_switch(migration: Migration) -> None:
    """Does everything that takes long before clients are held."""
    writer, follower = migration.writer, migration.follower
    if writer.name == "cluster" and migration.unfollowed():
        publish_tables(migration, writer)
        confine_subscription(migration.source_admin)
        migration.source_admin.run(f"alter subscription {NAME} refresh publication")
        publish_tables(migration, follower)
        if not wait_until(lambda: all(follower.subscribed().values()), 3600, 0.2):
            raise Failure("the source has not copied the cluster's new tables within an hour")
    catch_up(migration)
    admin = migration.admin(follower)
    refresh_views(admin if admin.is_superuser else follower)
    if writer.name == "source":
        # An earlier release may have started this migration.
        if not writer.value(f"select to_regproc('{NAME}.take_over')"):
            with writer.transaction():
                install(writer)
        add_triggers(writer)
        require_equal(compare(migration) + broken_references(migration))
    catch_up(migration)


def copy_sequences(writer: Side, follower: Side, *, only_forward: bool = False) -> None:
    names = sorted(set(writer.names("relkind = 'S'")) & set(follower.names("relkind = 'S'")))
    # A longer UNION would exceed the parser's stack.
    for chunk in (names[start:start + 500] for start in range(0, len(names), 500)):
        rows = writer.rows(" union all ".join(
            f"select {index}, last_value, is_called from {name}" for index, name in enumerate(chunk)))
        follower.run(
            "select setval(n::regclass, v, c) from unnest(%s::text[], %s::bigint[], %s::boolean[]) s(n, v, c)"
            + only_forward * """ join pg_sequence on seqrelid = n::regclass
                where coalesce(sign(seqincrement::numeric) * (v::numeric - pg_sequence_last_value(seqrelid)) > 0, c)""",
            [chunk[row[0]] for row in rows], [row[1] for row in rows], [row[2] for row in rows])


def check_completeness(migration: Migration) -> None:
    """What the marker does not prove: a change to a table that is not replicated would be left out silently."""
    writer = migration.writer
    problems = migration.schema_changes() + [f"the table {table} is not replicated" for table in migration.unfollowed()]
    if not all(migration.follower.subscribed().values()):
        problems.append("the initial copy is not complete")
    if writer.value("select count(*) from pg_largeobject_metadata"):
        problems.append(f"the {writer.name} has large objects, which are not replicated")
    if writer.name == "source" and stamp(migration) != migration.state["equalAt"]:
        problems.append("a definition, privilege or setting was changed during the cutover")
    if problems:
        raise Failure("; ".join(problems[:10]))


def commit(migration: Migration, writer: str) -> None:
    """Records the new writer. A replica that is promoted without this record would open the cluster again."""
    migration.save(writer=writer, proof=None)
    if writer == "source":
        place = migration.cluster.value("select pg_current_wal_flush_lsn()")
        wait_until(lambda: not migration.cluster.value(
            """select count(*) from pg_stat_replication r join pg_stat_activity a using (pid)
            where a.datname is null and flush_lsn < %s""", place), 1)


def switch(migration: Migration, to: str, keeps_follower: bool) -> None:
    """Makes the other side the writer. Recording the new writer is the commit: `settle` completes a switch that has
    reached it, and reverts one that has not."""
    writer, follower = migration.writer, migration.follower
    if writer.name == to:
        return settle(migration)
    deadline = time.monotonic() + LONGEST_SWITCH
    if to == "cluster":
        # In this order, no DDL goes unnoticed: any change after the comparison shows in the stamp.
        differences, proof = compare(migration), migration.state.get("proof")
        if not proof or proof["problems"] or proof["timeline"] != migration.timeline or proof["schema"] != migration.schema_digest():
            raise Failure("there is no passing proof since the last leader change or schema change. Run matriarch migrate verify")
        require_equal(differences)
    try:
        with writes_stopped(writer) as gate:
            await_last_change(migration)
            check_completeness(migration)
            copy_sequences(writer, follower)
            if keeps_follower:
                follower.create_slot(SLOT)
            if time.monotonic() > deadline:
                raise Failure(f"the switch took longer than {LONGEST_SWITCH} s. Try again when there is less load")
            # Writers that wait at the gate fail only if the switch takes place.
            gate.set_fence(CLOSED)
        commit(migration, to)
    except BaseException as error:
        settle(migration)
        if isinstance(error, Failure):
            raise Failure(f"{error}. The {writer.name} still accepts writes") from None
        raise
    settle(migration)


def cutover(migration: Migration) -> None:
    switch(migration, "cluster", migration.request["keepsRollback"])


def rollback(migration: Migration) -> None:
    switch(migration, "source", True)


def abandon(migration: Migration) -> None:
    """Returns to the source without the writes that the cluster has accepted since the cutover."""
    cluster = migration.cluster
    if migration.writer is not cluster:
        return settle(migration)
    add_triggers(cluster)
    if migration.source.fence != RECLAIMED:
        # After a failover, the source can have rows that the cluster has lost.
        with migration.source.transaction():
            install(migration.source)
        migration.source.run(f"set local statement_timeout = '1h'; select {NAME}.advance_sequences()")
    with writes_stopped(cluster) as gate:
        # The source may have received some of the cluster's rows. If it has taken over, its sequences are in use.
        if migration.source.fence != RECLAIMED:
            copy_sequences(cluster, migration.source, only_forward=True)
        gate.set_fence(CLOSED)
    commit(migration, "source")
    settle(migration)
