"""The actions that begin and end a migration. Each can be repeated after an interruption."""

import json
import os
import re
import subprocess
from collections.abc import Iterator

import psycopg2.extensions  # type: ignore[import-untyped]
from dump_roles import RoleMap, pieces
from migration_sides import (
    CLOSED, MARKER, NAME, OBJECTS, OPEN, ROLLBACK_SLOT, SCHEMAS, Failure, Migration, Side, identity, quote, wait_until)
from migration_survey import POOLER, digest, extensions, known_roles, log_in, verifiers, wanted_route

# Event triggers run as a superuser in the cluster. The signature of Spilo's function differs between versions.
SKIPPED = re.compile(
    rf"(CREATE|ALTER|COMMENT ON) EVENT TRIGGER |CREATE TRIGGER {NAME} "
    r"|(GRANT|REVOKE) [^\n]* ON (FUNCTION|TABLE) \w+\.(pg_stat_statements|pg_stat_kcache|set_user|reset_user)\w*\b")


def run_client(migration: Migration, program: str, side: Side, *arguments: str, stdin: bytes = b"") -> bytes:
    """Runs a client program of the cluster's version. The password stays out of the process list."""
    address = dict(side.address)
    variables = {**os.environ, "PGPASSWORD": address.pop("password", ""), "PGOPTIONS": "--search_path=pg_catalog"}
    command = [f"{migration.request['programs']}/{migration.cluster.version}/bin/{program}", "--no-password",
               "--dbname", psycopg2.extensions.make_dsn(**address), *arguments]
    result = subprocess.run(command, input=stdin, capture_output=True, check=False, env=variables)
    if result.returncode != 0:
        raise Failure(f"{program} failed: {result.stderr.decode(errors='replace')[-600:]}")
    return result.stdout


def schema_statements(migration: Migration) -> Iterator[str]:
    """The source's schema, as the cluster can load it."""
    source, cluster = migration.source, migration.cluster
    others = source.column("select nspname from pg_namespace where nspname !~ '^pg_' and nspname <> all (%s)", source.schemas)
    logs = ["-Tpublic.postgres_log*", "-Tpublic.failed_authentication*"] if source.address["dbname"] == "postgres" else []
    dump = run_client(
        migration, "pg_dump", source, "--schema-only", "--no-publications", "--no-subscriptions", "--no-tablespaces",
        "--no-security-labels", "--encoding=UTF8", "--lock-wait-timeout=60s", *logs,
        *(f"--exclude-schema={quote(name)}" for name in others))
    roles = RoleMap(migration.request["roles"], known_roles(migration), cluster.value(
        "select pg_get_userbyid(datdba) from pg_database where datname = current_database()"))
    schemas = cluster.column("select quote_ident(nspname) from pg_namespace")
    wanted = cluster.column("select quote_ident(name) from unnest(%s::text[]) name", list(extensions(migration)))
    # Only a line feed ends a line of a dump.
    for is_statement, text in pieces(re.findall(r"[^\n]*\n", dump.decode())):
        schema = re.fullmatch(r"(?:CREATE SCHEMA (.+)|ALTER SCHEMA (.+) OWNER TO .+);\n", text)
        extension = re.match(r"(?:CREATE EXTENSION IF NOT EXISTS|COMMENT ON EXTENSION) (\S+) ", text)
        if not is_statement:
            yield text
        elif not (SKIPPED.match(text) or schema and (schema[1] or schema[2]) in schemas
                  or extension and extension[1] not in wanted):
            yield roles.rewrite(text)


def load(migration: Migration) -> None:
    """Creates the schema and the migration's state in one transaction."""
    if migration.state:
        return
    source, cluster = migration.source, migration.cluster
    own = [name for name in cluster.column(SCHEMAS) if name not in source.schemas]
    state = json.dumps(dict(writer="source", source=identity(source), ownSchemas=own))
    ending = cluster.connection.cursor().mogrify(
        f"reset session authorization; set standard_conforming_strings = on; {OBJECTS}"
        f" select setval('{NAME}.fence', {CLOSED}); create table {NAME}.state (value jsonb not null);"
        f" insert into {NAME}.state values (%s); commit;\n", [state])
    script = b"set role = none; begin;\n" + "".join(schema_statements(migration)).encode() + ending
    run_client(migration, "psql", cluster, "-Xq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", stdin=script)


def identify(migration: Migration) -> None:
    """Makes whole rows the replica identity of the source's tables that have no key."""
    keyless = migration.source.keyless()
    migration.save(identities={**keyless, **migration.state.get("identities", {})})
    for table in keyless:
        migration.source.change_table(f"alter table {table} replica identity full")


def share_logins(migration: Migration) -> None:
    """PgBouncer can pass a client's SCRAM login on only to a server that stores the same secret, with the same salt.
    Each role sets that secret itself, which also proves that its password does not change."""
    for role, verifier in verifiers(migration).items():
        if session := log_in(migration, role):
            session.run("alter role current_user password %s", verifier)
            migration.save(logins={**migration.state.get("logins", {}), role: digest(verifier)})


def publish_tables(migration: Migration, side: Side) -> None:
    """Fences and publishes every table of one side."""
    if side.fence is None:
        side.run(OBJECTS)
    # Publishing such a table would make UPDATE and DELETE fail.
    if keyless := side.keyless():
        if side is not migration.cluster:
            raise Failure(f"these tables of the source have no replica identity: {', '.join(keyless)}")
        migration.save(identities={**keyless, **migration.state.get("identities", {})})
        for table in keyless:
            side.change_table(f"alter table {table} replica identity full")
    side.add_triggers()
    has_marker = side.value(f"select count(*) from pg_publication_rel where prrelid = '{MARKER}'::regclass")
    for table in side.unpublished() + ([] if has_marker else [MARKER]):
        side.change_table(f"alter publication {NAME} add table only {table}")


def publish(migration: Migration) -> None:
    # The cluster's copy is fenced before it has rows, and before any client is sent anywhere.
    migration.cluster.add_triggers()
    publish_tables(migration, migration.source)


def apply_option(subscriber: Side) -> str:
    """From PostgreSQL 16, changes are applied as each table's owner, which forced row security forbids."""
    return ", run_as_owner = true" if subscriber.version >= 16 and subscriber.names("relforcerowsecurity") else ""


def subscribe(migration: Migration) -> None:
    """Starts the initial copy, or adds tables to a subscription that exists."""
    source, cluster = migration.source, migration.cluster
    if cluster.subscription("oid") is None:
        source.create_slot(60)
        address = {**source.address, "options": f"{source.address.get('options', '')} -c row_security=off"
                   " -c statement_timeout=0 -c idle_in_transaction_session_timeout=0"}
        # With synchronous replication, the slot then never passes a change that a failover would lose.
        commit = "remote_write" if cluster.value("show synchronous_standby_names") else "off"
        cluster.run(f"truncate {MARKER}")
        cluster.run(
            f"create subscription {NAME} connection %s publication {NAME} with (create_slot = false, slot_name = %s,"
            f" synchronous_commit = %s{apply_option(cluster)})",
            psycopg2.extensions.make_dsn(**address), source.slot, commit)
    else:
        cluster.run(f"alter subscription {NAME} enable")
        cluster.run(f"alter subscription {NAME} refresh publication")
    migration.save(isFollowing=True, isAnalyzed=False, proof=None)
    settle(migration)


def recopy(migration: Migration) -> None:
    """Empties the cluster's copies of the tables that failed the proof. `publish` and `subscribe` copy them again."""
    source, cluster = migration.source, migration.cluster
    tables = [table for table in migration.state["proof"]["differing"] if table in source.tables()]
    for table in set(tables) - set(source.unpublished()):
        source.change_table(f"alter publication {NAME} drop table only {table}")
    cluster.run(f"alter subscription {NAME} refresh publication")
    # As the subscriber does, this ignores foreign keys and the fence.
    for table in tables:
        cluster.run(f"set local session_replication_role = replica; delete from only {table}")


def refresh_views(side: Side) -> None:
    """Fills the materialized views that the other side has filled. A view can read one with a higher OID."""
    other = side.migration.source if side.name == "cluster" else side.migration.cluster
    filled = set(other.names("relkind = 'm' and relispopulated"))
    views = [name for _, name in sorted(side.relations("relkind = 'm'", "oid, name")) if name in filled]
    while views:
        waiting = []
        for view in views:
            try:
                # PostgreSQL runs the view's query as its owner, whose functions may rely on the schema public.
                side.run("set local row_security = on; set local search_path = pg_catalog, public;"
                         f" refresh materialized view {view}")
            except psycopg2.errors.ObjectNotInPrerequisiteState:
                waiting.append(view)
        if waiting == views:
            raise Failure(f"these materialized views read others that are not populated: {', '.join(views)}")
        views = waiting


def analyze(migration: Migration) -> None:
    cluster = migration.cluster
    refresh_views(cluster)
    for table in cluster.names("relkind in ('r', 'p', 'm')"):
        cluster.run(f"analyze {table}")
    migration.save(isAnalyzed=True)


def set_route(migration: Migration, route: str | None) -> None:
    if migration.cluster.value("select to_regrole(%s) is not null", POOLER):
        value = migration.cluster.value("select quote_literal(%s::text)", route)
        alter = f"alter role {POOLER} in database {quote(migration.request['database'])}"
        # Each pooler waits for the next route in a query of ten seconds, which would fill the slow-query log.
        migration.cluster.run(f"{alter} set log_min_duration_statement = -1; {alter} "
                              + (f"set matriarch.route = {value}" if route else "reset matriarch.route"))


def settle(migration: Migration) -> None:
    """Makes everything agree with the recorded writer. This completes an interrupted switch, or reverts it."""
    migration.read_state()
    writer, follower = migration.writer, migration.follower
    follower.set_fence(CLOSED)
    writer.set_fence(OPEN)
    set_route(migration, wanted_route(migration))
    # The old direction has to end first, or each change would be sent back to where it came from.
    if writer.subscription("subenabled"):
        migration.admin(writer).run(f"alter subscription {NAME} disable")
    follower.drop_slots(follower.slot)
    if writer.has_slot and follower.subscription("subenabled") is False:
        migration.admin(follower).run(f"alter subscription {NAME} enable")


def drop_subscription(side: Side) -> None:
    """Drops a subscription without a connection to its publisher, whose slots are dropped separately."""
    oid = side.subscription("oid")
    if oid is None:
        return
    side.run(f"alter subscription {NAME} disable")
    wait_until(lambda: not side.value("select count(pid) from pg_stat_subscription where subid = %s", oid), 5)
    side.run(f"alter subscription {NAME} set (slot_name = none)")
    side.run(f"drop subscription {NAME}")


def drop_role(cluster: Side) -> None:
    """Drops the role with which the source subscribes to the cluster."""
    if cluster.value(f"select to_regrole('{NAME}') is not null"):
        cluster.run(f"drop owned by {NAME}; drop role {NAME}")


def drop_stale_slot(replica: dict[str, str]) -> None:
    """A leader's slot is left alone, because the source may be following it."""
    with psycopg2.connect(**replica, dbname="postgres").cursor() as cursor:
        cursor.execute("select pg_catalog.pg_drop_replication_slot(slot_name) from pg_catalog.pg_replication_slots"
                       " where slot_name = %s and pg_catalog.pg_is_in_recovery()", [ROLLBACK_SLOT])


def finish(migration: Migration) -> None:
    """Removes replication. The follower keeps its closed fence, so that no client writes to the abandoned copy."""
    cluster, state = migration.cluster, migration.state
    sides = [cluster] if migration.request["skipsSource"] else [migration.source, cluster]
    # The slots of table copies are named after the subscription's OID, which a repeated attempt no longer finds.
    copies = state.get("copySlots") or cluster.value(
        "select format('pg_%%s_sync_\\d+_%%s', %s, system_identifier) from pg_control_system()",
        cluster.subscription("oid") or 0)
    migration.save(isFinishing=True, copySlots=copies)
    for side in sides:
        if side.subscription("oid") is not None:
            drop_subscription(migration.admin(side))
    for side in sides:
        side.drop_slots(f"{side.slot}|{copies}")
        side.run(f"drop publication if exists {NAME}")
        tables = side.tables()
        for table, kind in state.get("identities", {}).items():
            if table in tables:
                side.change_table(f"alter table {table} replica identity {'nothing' if kind == 'n' else 'default'}")
    if state["writer"] == "cluster":
        set_route(migration, None)
    drop_role(cluster)
    for side in sides:
        if side.name == state["writer"] and side.fence is not None:
            side.set_fence(OPEN)
            for table in side.column(f"select tgrelid::regclass::text from pg_trigger where tgname = '{NAME}'"):
                side.change_table(f"drop trigger {NAME} on {table}")
            side.change_table(f"drop schema {NAME} cascade")
    if state["writer"] == "source":
        cluster.run(f"drop table {NAME}.state")
