"""The read-only actions of a migration. They report facts, and MigrationPreflight.swift judges them."""

import hashlib
import time
from typing import Any

import psycopg2  # type: ignore[import-untyped]
import psycopg2.errors  # type: ignore[import-untyped]
from migration_sides import CLOSED, NAME, OPEN, SPILO_EXTENSIONS, Failure, Migration, Side, reason, wait_until

POOLER = "matriarch_pooler"
LOCALE = "select pg_encoding_to_char(encoding) || ', ' || datcollate from pg_database where datname = current_database()"
EXTENSIONS = "select extname, nspname from pg_extension join pg_namespace n on n.oid = extnamespace"


def has_role(side: Side, role: str) -> bool:
    return bool(side.value("select pg_has_role(oid, 'usage') from pg_roles where rolname = %s", role))


def extensions(migration: Migration) -> dict[str, str]:
    """The source's extensions that are migrated, with their schemas."""
    request = migration.request
    return {name: schema for name, schema in migration.source.rows(EXTENSIONS)
            if name not in SPILO_EXTENSIONS + request["excludeExtensions"] and schema not in request["excludeSchemas"]}


def known_roles(migration: Migration) -> list[str]:
    """The roles that keep their name. A role of the source does not become a superuser by having a superuser's name."""
    ordinary = migration.source.column("select rolname from pg_roles where not rolsuper")
    return migration.cluster.column("select rolname from pg_roles where not (rolsuper and rolname = any (%s))", ordinary)


def unknown_roles(migration: Migration) -> list[str]:
    """The roles that own or may use a migrated object, and that the cluster does not have."""
    used = migration.source.column(
        """select distinct pg_get_userbyid(refobjid) from pg_shdepend d, pg_identify_object(classid, objid, objsubid) o
        where dbid = (select oid from pg_database where datname = current_database())
            and refclassid = 'pg_authid'::regclass and (
            o.schema in (select quote_ident(name) from unnest(%s::text[]) name) or o.type = 'schema' and o.name = any (%s)
            or o.type = 'policy' and (select nspname from pg_policy p join pg_class c on c.oid = polrelid
                join pg_namespace n on n.oid = relnamespace where p.oid = objid) = any (%s))
            and not exists (select from pg_depend e where (e.classid, e.objid, e.deptype) = (d.classid, d.objid, 'e'))
        order by 1""", *[migration.source.schemas] * 3)
    known = {*known_roles(migration), *migration.request["roles"]}
    # `apply` grants the privileges of a Matriarch cluster's own groups from the manifest.
    return [name for name in used if name not in known and not name.startswith(("reads:", "writes:"))]


def incomparable(side: Side) -> list[str]:
    """Tables without a key that have a column without an equality operator. The subscriber cannot find their rows."""
    unkeyed = side.names("""relkind = 'r' and pg_has_role(relowner, 'usage') and not row_security_active(r.oid)
        and not exists (select from pg_index where indrelid = r.oid and indimmediate and (indisprimary or indisreplident))""")
    found = []
    for table in unkeyed:
        try:
            side.run(f"explain select distinct t.* from only {table} t")
        except psycopg2.errors.UndefinedFunction:
            found.append(table)
        except psycopg2.errors.SyntaxError:  # The table has no columns.
            pass
    return found


def survey_source(migration: Migration) -> dict[str, Any]:
    source, cluster, admin = migration.source, migration.cluster, migration.source_admin
    if source.version < 14:
        raise Failure(f"it runs PostgreSQL {source.version}, and a migration needs 14 or later")
    # TimescaleDB, for example, keeps the rows of its tables there.
    hidden = source.column(
        """select distinct nspname from pg_class c join pg_namespace n on n.oid = relnamespace where relkind = 'r'
        and exists (select from pg_depend where (classid, objid, deptype) = ('pg_namespace'::regclass, n.oid, 'e'))
        and not exists (select from pg_depend where (classid, objid, deptype) = ('pg_class'::regclass, c.oid, 'e'))
        and nspname <> all (%s::text[]) order by 1""", migration.request["excludeSchemas"])
    if hidden:
        raise Failure(f"an extension keeps tables in the schemas {', '.join(hidden)}, which cannot be migrated."
                      " Use a dump, or list these schemas in migration.excludeSchemas")
    wanted, installed = extensions(migration), dict(cluster.rows(EXTENSIONS))
    available = cluster.column("select name from pg_available_extensions")
    sizes = source.relations("relkind = 'r'", "pg_table_size(oid)")
    all_names = [row[0] for row in source.relations(
        "relkind <> 'p'", "(select nspname from pg_namespace where oid = relnamespace) || '.' || relname", with_excluded=True)]
    return dict(
        version=source.version, walLevel=source.value("show wal_level"), locale=source.value(LOCALE),
        isStandby=source.value("select pg_is_in_recovery()"), usesTLS=source.connection.info.ssl_in_use,
        isPatroni=source.value("select source = 'command line' from pg_settings where name = 'cluster_name'"),
        freeSlots=source.value(
            """select least(current_setting('max_replication_slots')::int - (select count(*) from pg_replication_slots),
                current_setting('max_wal_senders')::int - (select count(*) from pg_stat_replication))"""),
        canReplicate=source.is_superuser or has_role(source, "rds_replication")
        or source.value("select rolreplication from pg_roles where rolname = current_user"),
        canCreate=source.value("select has_database_privilege(current_database(), 'create')"),
        canSubscribe=admin.is_superuser or has_role(admin, "pg_create_subscription") or has_role(admin, "rds_superuser"),
        hasMigration=source.value(f"select to_regnamespace('{NAME}') is not null"),
        tables=len(sizes), bytes=sum(row[0] or 0 for row in sizes),
        notOwned=source.names("relkind in ('r', 'p', 'S') and not pg_has_role(relowner, 'usage')"),
        keyless=list(source.keyless()), incomparable=incomparable(source),
        rowSecurity=source.names("relkind = 'r' and row_security_active(r.oid)"),
        unlogged=source.names("relkind = 'r' and relpersistence = 'u'"),
        largeObjects=source.value("select count(*) from pg_largeobject_metadata"),
        materializedViews=source.names("relkind = 'm'"), foreignTables=source.names("relkind = 'f'"),
        eventTriggers=source.column("select evtname from pg_event_trigger order by 1"),
        extensionTables=source.column(
            "select unnest(extconfig)::regclass::text from pg_extension where extname = any (%s) order by 1", list(wanted)),
        subscriptions=source.column(f"""select subname from pg_subscription where subname <> '{NAME}' and subenabled
            and subdbid = (select oid from pg_database where datname = current_database()) order by 1"""),
        settings=source.column("""select unnest(setconfig) from pg_db_role_setting where setrole = 0
            and setdatabase = (select oid from pg_database where datname = current_database()) order by 1"""),
        missingExtensions=sorted(name for name in wanted if name not in available),
        movedExtensions=[f"{name} ({schema} in the source, {installed[name]} in the cluster)"
                         for name, schema in sorted(wanted.items()) if installed.get(name, schema) != schema],
        unknownRoles=unknown_roles(migration),
        unknownExclusions=[name for name in migration.request["excludeTableData"] if name not in all_names]
        + [name for name in migration.request["excludeSchemas"] if name not in source.column("select nspname from pg_namespace")])


def verifiers(migration: Migration) -> dict[str, str]:
    """The cluster's SCRAM secret of each declared role that the source has too."""
    shared = migration.source.column(
        "select rolname from pg_roles where rolcanlogin and rolname = any (%s)", list(migration.request["passwords"]))
    return dict(migration.cluster.rows(
        "select rolname, rolpassword from pg_authid where rolname = any (%s) and rolpassword like 'SCRAM%%'", [shared]))


def digest(verifier: str) -> str:
    return hashlib.sha256(verifier.encode()).hexdigest()


def log_in(migration: Migration, role: str) -> Side | None:
    try:
        address = {**migration.source.address, "user": role, "password": migration.request["passwords"][role]}
        session = Side(migration, "source", address)
        # With `trust`, a login does not show that the password is right.
        return session if session.connection.info.used_password else None
    except psycopg2.OperationalError:
        return None


def survey_logins(migration: Migration) -> dict[str, list[str]]:
    """Which declared roles can reach the source through the pooler, and which can once their secrets are equal."""
    shared = migration.state.get("logins", {})
    logins: dict[str, list[str]] = {"shared": [], "pending": [], "refused": []}
    found = verifiers(migration)
    for role in sorted(migration.request["passwords"]):
        if role in found and shared.get(role) == digest(found[role]):
            logins["shared"].append(role)
        else:
            logins["pending" if role in found and log_in(migration, role) else "refused"].append(role)
    return logins


def route(migration: Migration) -> str | None:
    """Where the poolers send clients instead of the cluster, as pooler_route.sh reads it."""
    setting = migration.cluster.value(
        """select setting from pg_db_role_setting, unnest(setconfig) setting where setrole = to_regrole(%s)
        and setdatabase = (select oid from pg_database where datname = current_database())
        and setting like 'matriarch.route=%%'""", POOLER)
    return str(setting).partition("=")[2] if setting else None


def wanted_route(migration: Migration) -> str | None:
    if migration.state["writer"] == "cluster" or not migration.request["hasPooler"]:
        return None
    source = migration.source
    info = source.connection.info
    host = source.address.get("hostaddr") or info.host
    return f"{'require' if info.ssl_in_use else 'prefer'} {host} {info.port} {info.dbname}"


def is_settled(migration: Migration) -> bool:
    """Whether the fences, the route and the subscriptions agree with the recorded writer."""
    writer, follower = migration.writer, migration.follower
    return (writer.fence == OPEN and follower.fence == CLOSED and route(migration) == wanted_route(migration)
            and not writer.subscription("subenabled") and not follower.has_slot
            and (not writer.has_slot or follower.subscription("subenabled") is not False))


def survey_replication(migration: Migration) -> dict[str, Any]:
    writer, follower = migration.writer, migration.follower
    slot = writer.rows(
        """select active, (pg_current_wal_lsn() - confirmed_flush_lsn)::bigint, (pg_current_wal_lsn() - restart_lsn)::bigint
        from pg_replication_slots where slot_name = %s and restart_lsn is not null""", [writer.slot])
    return dict(
        isSettled=is_settled(migration), isFenced=writer.fence == CLOSED,
        slot=dict(isActive=slot[0][0], lagBytes=slot[0][1] or 0, retainedBytes=slot[0][2]) if slot else None,
        schemaChanges=migration.schema_changes(), unfollowed=migration.unfollowed(),
        copying=sum(not is_ready for is_ready in follower.subscribed().values()),
        error=migration.last_error() if follower is migration.cluster else None)


def survey(migration: Migration) -> dict[str, Any]:
    cluster, state = migration.cluster, migration.state
    result: dict[str, Any] = dict(cluster=dict(
        version=cluster.version, walLevel=cluster.value("show wal_level"), locale=cluster.value(LOCALE),
        timeline=migration.timeline, hasLeftovers=not state and cluster.fence is not None, tables=[],
        missingRoles=sorted({*filter(None, migration.request["roles"].values())}
                            - {*cluster.column("select rolname from pg_roles")})))
    if state:
        result["state"] = {key: state.get(key) for key in ("writer", "isFollowing", "isAnalyzed", "proof", "isFinishing")}
    if migration.request["skipsSource"]:
        return result
    try:
        result["source"] = survey_source(migration)
        result["logins"] = survey_logins(migration)
        if not state:
            cluster.schemas = migration.source.schemas
            result["cluster"]["tables"] = [row[0] for row in cluster.relations("true", with_excluded=True)]
        elif not state.get("isFinishing"):
            result["replication"] = survey_replication(migration)
            if state.get("proof") and state["proof"]["schema"] != migration.schema_digest():
                result["state"]["proof"] = None
    except (psycopg2.Error, Failure) as error:
        return {"cluster": result["cluster"], "state": result.get("state"), "sourceError": reason(error)}
    return result


def progress(migration: Migration) -> dict[str, Any]:
    """How far the initial copy is. Answers as soon as it is complete, and after two seconds at the latest."""
    cluster = migration.cluster
    wait_until(lambda: all(cluster.subscribed().values()), 2, 0.05)
    total, copied = (dict(side.relations("relkind = 'r'", "name, coalesce(pg_table_size(oid), 0)"))
                     for side in (migration.source, cluster))
    tables = cluster.subscribed()
    return dict(
        tablesLeft=sum(not is_ready for is_ready in tables.values()), totalBytes=sum(total.values()),
        copiedBytes=sum(size if tables.get(name) else min(size, copied.get(name, 0)) for name, size in total.items()),
        seconds=time.time(), error=migration.last_error())
