"""The proof, the cutover and the rollback: the actions that briefly stop all writes."""

import secrets
import time
from concurrent.futures import ThreadPoolExecutor

from migration_copy import publish_tables, refresh_views, settle
from migration_extensions import copy_extension_rows
from migration_fence import add_triggers, install, writes_stopped
from migration_rows import Snapshot, broken_references
from migration_schema import compare, stamp
from migration_sequences import copy_sequences, differing_sequences
from migration_sides import CLOSED, MARKER, NAME, RECLAIMED, Failure, Migration, wait_until
from migration_unprivileged import confine_subscription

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


def switch_stamp(migration: Migration) -> str:
    """Changes whenever the result of `check_readiness` can change. It is the only catalog scan that clients wait for."""
    replication = [side.value(
        """select concat_ws(' ', (select sum(hashtext(oid::text)) from pg_publication_rel), (select sum(hashtext(xmin::text)) from pg_publication),
        (select sum(hashtext(srrelid::text)) from pg_subscription_rel where srsubstate in ('r', 's')),
        exists (select from pg_largeobject_metadata))""") for side in (migration.source, migration.cluster)]
    proof = migration.state.get("proof") or {}
    return repr([stamp(migration), replication, migration.state["writer"], proof.get("id"), migration.request["excludeTableData"]])


def time_switch_work(migration: Migration) -> float:
    """The seconds that a switch spends on connections, catalogs and sequences. New sessions have empty caches, as its own do."""
    began, fresh = time.monotonic(), Migration(migration.request)
    switch_stamp(fresh)
    differing_sequences(fresh.writer, fresh.follower)
    return time.monotonic() - began


def prove(migration: Migration) -> None:
    """Compares all tables at one common moment, and then everything else, and records the result."""
    migration.save(proof=None)
    timeline, schema, tables = migration.timeline, migration.schema_digest(), migration.cluster.tables_digest()
    snapshots = [Snapshot(migration.writer), Snapshot(migration.follower)]
    sides = [snapshot.side for snapshot in snapshots]
    pause = time_switch_work(migration)
    catch_up(migration)
    began = time.monotonic()
    with writes_stopped(migration.writer):
        await_last_change(migration)
        for snapshot in snapshots:
            snapshot.take()
    pause += time.monotonic() - began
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
    findings = [f"the table {table} {problem}" for table, problem in problems.items()] or compare(migration)
    began, rows = time.monotonic(), sum(count for count, _ in old.values())
    try:
        rows += copy_extension_rows(migration, is_rehearsal=True)
    except Failure as error:
        findings.append(str(error))
    pause += time.monotonic() - began
    migration.save(provenTables=tables, proof=dict(
        id=secrets.token_hex(8), timeline=timeline, schema=schema, finishedAt=int(time.time()), tables=len(written),
        rows=rows, differing=list(problems), pauseSeconds=round(pause, 2), problems=findings))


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
        if not wait_until(lambda: not follower.tables_copying(), 3600, 0.2):
            raise Failure("the source has not copied the cluster's new tables within an hour")
    catch_up(migration)
    admin = migration.admin(follower)
    # Views and foreign keys may need these rows.
    copy_extension_rows(migration)
    refresh_views(admin if admin.is_superuser else follower)
    if writer.name == "source":
        # An earlier release may have started this migration.
        if not writer.value(f"select to_regproc('{NAME}.take_over')"):
            with writer.transaction():
                install(writer)
        add_triggers(writer)
        require_equal(broken_references(migration))
    migration.save(readyAt=check_readiness(migration))
    # Only the sequences that are in use then remain for the switch.
    copy_sequences(writer, follower)
    catch_up(migration)


def require_proof(migration: Migration, *, compares_tables: bool) -> None:
    proof = migration.state.get("proof")
    if not proof or proof["problems"] or proof["timeline"] != migration.timeline or (
            compares_tables and proof["schema"] != migration.schema_digest()):
        raise Failure("there is no passing proof since the last leader change or schema change. Run matriarch migrate verify")


def check_readiness(migration: Migration) -> str:
    """Checks what the marker does not prove, because a change to a table that is not replicated would be left out
    silently. Returns the stamp from before the checks, so that no later DDL goes unnoticed."""
    writer, before = migration.writer, switch_stamp(migration)
    if writer.name == "source":
        differences = compare(migration)
        require_proof(migration, compares_tables=True)
        require_equal(differences)
    problems = migration.schema_changes() + [f"the table {table} is not replicated" for table in migration.unfollowed()]
    if migration.follower.tables_copying():
        problems.append("the initial copy is not complete")
    if writer.value("select count(*) from pg_largeobject_metadata"):
        problems.append(f"the {writer.name} has large objects, which are not replicated")
    if problems:
        raise Failure("; ".join(problems[:10]))
    return before


def commit(migration: Migration, writer: str) -> None:
    """Records the new writer. A replica that is promoted without this record would open the cluster again."""
    migration.save(writer=writer, proof=None, readyAt=None, isUnconfirmed=writer == "cluster" and migration.cluster.has_slot)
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
        require_proof(migration, compares_tables=False)
    try:
        ready = migration.state.get("readyAt") or check_readiness(migration)
        with writes_stopped(writer) as gate:
            await_last_change(migration)
            if switch_stamp(migration) != ready:
                if to == "cluster":
                    raise Failure("a definition, privilege or setting was changed during the switch. Try again")
                # Unrelated DDL must not keep an operator from rolling back.
                check_readiness(migration)
            copy_sequences(writer, follower)
            copy_extension_rows(migration)
            if keeps_follower:
                follower.create_slot(SLOT)
            if time.monotonic() > deadline:
                raise Failure(f"the switch took longer than {LONGEST_SWITCH} s. Try again when there is less load")
            # Writers that wait at the gate fail only if the switch takes place.
            gate.set_fence(CLOSED)
        commit(migration, to)
    except BaseException as error:
        settle(migration)
        migration.save(readyAt=None)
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
