"""The two databases of a migration, and what Matriarch keeps in them. docs/decisions/0033 explains the design.

At any time, one side is the writer and the other is the follower. Both have the same objects: a write fence, a marker
table, a publication and a subscription. So a cutover and a rollback are one operation in two directions.
"""

import hashlib
import json
import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import Any

import psycopg2  # type: ignore[import-untyped]
import psycopg2.errors  # type: ignore[import-untyped]
from dump_roles import PROVIDER_SCHEMA
from migration_address import parse_address

# The name of the schema, the triggers, the publications, the subscriptions and the replication role.
NAME = "matriarch_migration"
MARKER = f"{NAME}.marker"
# Migration.swift makes Patroni ignore this slot.
ROLLBACK_SLOT = "matriarch_rollback"
# The cluster's publication while the rollback is tested.
PROBE = f"{NAME}_probe"
# The advisory lock that one changing program holds in the cluster's database. pooler_route.sh waits for it.
LOCK = "1296127058, 73"
# The states of a fence. RECLAIMED is open, and says that the operator has opened the source without the cluster.
OPEN, CLOSED, RECLAIMED = 1, 2, 3
POOLER = "matriarch_pooler"
# With these options, the server itself ends the session of a client that has vanished, and releases its locks.
KEEPALIVES = "--tcp_keepalives_idle=20 --tcp_keepalives_interval=10 --tcp_keepalives_count=3"
# A database or a role can set these, and each would end a copy. The value is the first version that has the setting.
TIMEOUTS = {"statement_timeout": 14, "lock_timeout": 14, "idle_in_transaction_session_timeout": 14,
            "idle_session_timeout": 14, "transaction_timeout": 17}
SPILO_EXTENSIONS = ["plpgsql", "pg_stat_statements", "pg_stat_kcache", "set_user", "pg_auth_mon"]

# Values have the same text on both sides, and row security raises an error instead of hiding rows.
SESSION = """
set search_path = pg_catalog, pg_temp; set role = none; set row_security = off;
set tcp_keepalives_idle = 20; set tcp_keepalives_interval = 10; set tcp_keepalives_count = 3; set tcp_user_timeout = 60000;
set quote_all_identifiers = off; set default_table_access_method = heap;
set idle_in_transaction_session_timeout = '60s'; set default_transaction_read_only = off; set jit = off;
set default_transaction_isolation = 'read committed'; set synchronous_commit = on; set timezone = 'UTC';
set datestyle = 'ISO, YMD'; set intervalstyle = postgres; set extra_float_digits = 3; set bytea_output = hex;
set lc_monetary = 'C'; set standard_conforming_strings = on
"""
# Some statements contain passwords.
SUPERUSER_SESSION = """
set log_statement = none; set log_min_duration_statement = -1; set log_min_error_statement = panic;
set pg_stat_statements.track_utility = off
"""

# The schemas of PostgreSQL, Spilo, Matriarch and a provider are not user data. Applications may have a `user_management` too.
SCHEMAS = f"""
select nspname from pg_namespace n
where nspname !~ '^(pg_.*|information_schema|metric_helpers|zmon_utils|matriarch|matriarch_pooler|{NAME}|{PROVIDER_SCHEMA})$'
    and (nspname <> 'user_management' or exists (select from pg_class where relnamespace = n.oid))
    and not exists (select from pg_depend where (classid, objid, deptype) = ('pg_namespace'::regclass, n.oid, 'e'))
"""
# Both sides quote the keywords of the cluster's version, so that a table has one name.
RELATION_NAME = " || '.' || ".join(
    f"""case when {name} = any (%(keywords)s) then '"' || {name} || '"' else quote_ident({name}) end""" for name in ("nspname", "relname"))
RELATIONS = f"""
select c.*, {RELATION_NAME} as name from pg_class c join pg_namespace n on n.oid = relnamespace
where nspname = any (%(schemas)s) and relkind in ('r', 'p', 'S', 'm', 'f')
    and not exists (select from pg_depend where (classid, objid, deptype) = ('pg_class'::regclass, c.oid, 'e'))
    and (current_database() <> 'postgres' or relname !~ '^(postgres_log|failed_authentication)[_0-9]*$')
    and (relkind = 'p' or nspname || '.' || relname <> all (%(excluded)s))
"""


class Failure(Exception):
    """An error with a message for the user."""


def quote(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def reason(error: BaseException) -> str:
    """The primary message only, because the details can quote rows and statements."""
    return " ".join((getattr(getattr(error, "diag", None), "message_primary", None) or str(error)).split())


def wait_until(is_done: Callable[[], object], seconds: float, interval: float = 0.005) -> bool:
    deadline = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > deadline:
            return False
        time.sleep(interval)
    return True


class Side:
    """One connection to the source or to the cluster."""

    def __init__(self, migration: "Migration", name: str, address: dict[str, str]) -> None:
        self.migration, self.name, self.address = migration, name, address
        self.connection = psycopg2.connect(**{**address, "application_name": "matriarch", "client_encoding": "UTF8"})
        self.connection.autocommit = True
        self.version: int = self.connection.server_version // 10000
        self.timeouts = [name for name, first in TIMEOUTS.items() if self.version >= first]
        self.run("".join(f"set {name} = 0; " for name in self.timeouts) + SESSION)
        self.is_superuser = self.connection.get_parameter_status("is_superuser") == "on"
        if self.is_superuser:
            self.run(SUPERUSER_SESSION)

    @property
    def options(self) -> str:
        """The connection options for a subscription to this side, or a dump of it."""
        return " ".join([KEEPALIVES, *(f"--{name}=0" for name in self.timeouts)])

    def another(self) -> "Side":
        return Side(self.migration, self.name, self.address)

    def rows(self, statement: str, parameters: Any = None) -> list[Any]:
        with self.connection.cursor() as cursor:
            cursor.execute(statement, parameters)
            return list(cursor.fetchall()) if cursor.description else []

    def run(self, statement: str, *parameters: Any) -> None:
        self.rows(statement, parameters or None)

    def column(self, statement: str, *parameters: Any) -> list[Any]:
        return [row[0] for row in self.rows(statement, parameters or None)]

    def value(self, statement: str, *parameters: Any) -> Any:
        """The first value, or None without rows."""
        return next(iter(self.column(statement, *parameters)), None)

    @contextmanager
    def transaction(self) -> Iterator[None]:
        self.run("begin")
        try:
            yield
        except BaseException:
            if not self.connection.closed:
                self.run("rollback")
            raise
        self.run("commit")

    def change_table(self, statement: str) -> None:
        """Runs DDL that locks one table. Clients queue behind that lock, so each attempt is short. It is longer than
        the default deadlock_timeout, after which autovacuum gives way."""
        for _ in range(10):
            try:
                return self.run(f"set local lock_timeout = '1500ms'; {statement}")
            except (psycopg2.errors.LockNotAvailable, psycopg2.errors.DeadlockDetected):
                time.sleep(1.5)
        raise Failure(f"long transactions in the {self.name} prevent this statement: {statement}")

    @property
    def schemas(self) -> list[str]:
        """The schemas that are migrated. The cluster can have others of its own, such as Supabase's."""
        others = self.migration.request["excludeSchemas"]
        if self.name == "cluster":
            if not self.migration.state or self.migration.state.get("isLoading"):
                return self.migration.source.schemas
            others = others + self.migration.state.get("ownSchemas", [])
        return [name for name in self.column(SCHEMAS) if name not in others]

    def relations(self, condition: str, columns: str = "name", *, with_excluded: bool = False) -> list[Any]:
        """Rows about the migrated relations, always from the catalog and never from the publication."""
        excluded = [] if with_excluded else self.migration.request["excludeTableData"]
        return self.rows(f'select {columns} from ({RELATIONS}) r where {condition} order by name collate "C"',
                         {"schemas": self.schemas, "excluded": excluded, "keywords": self.migration.keywords})

    def names(self, condition: str) -> list[str]:
        return [row[0] for row in self.relations(condition)]

    def tables(self) -> dict[str, dict[str, str]]:
        """The tables that hold rows, with the type of each column."""
        columns = """(select json_object_agg(attname, replace(format_type(atttypid, atttypmod), '"', '')) from pg_attribute
            where attrelid = r.oid and attnum > 0 and not attisdropped)"""
        return {name: types or {} for name, types in self.relations("relkind = 'r'", f"name, {columns}")}

    def tables_digest(self) -> str:
        """Changes with any DDL that can change rows without replicating them, even if it is reverted afterwards.

        A rewrite updates the column's catalog row, and a renaming updates the row type's. The table's file is not
        part of the digest, because it also changes with TRUNCATE, which is replicated.
        """
        versions = """name, oid, pg_get_expr(relpartbound, 0), (select xmin::text from pg_type where oid = reltype),
            (select string_agg(xmin::text, ' ' order by attnum) from pg_attribute where attrelid = r.oid and attnum > 0)"""
        return hashlib.sha256(json.dumps(self.relations("relkind = 'r'", versions)).encode()).hexdigest()

    def keyless(self) -> dict[str, str]:
        """The tables that would refuse UPDATE and DELETE once they are published, with their replica identity."""
        return dict(self.relations(
            """relkind = 'r' and relreplident <> 'f' and not exists (select from pg_index where indrelid = r.oid
            and indimmediate and (relreplident = 'd' and indisprimary or relreplident = 'i' and indisreplident))""",
            "name, relreplident"))

    def key_indexes(self) -> dict[str, str]:
        """For each table without a key that has one, a unique index that can serve as its replica identity."""
        index = """(select quote_ident(i.relname) from pg_index join pg_class i on i.oid = indexrelid
            where indrelid = r.oid and indisunique and indimmediate and indisvalid and indpred is null and indexprs is null
            and not exists (select from pg_attribute where attrelid = r.oid and attnum = any (indkey) and (not attnotnull or attgenerated <> ''))
            order by indnkeyatts, i.relname limit 1)"""
        keyless = self.keyless()
        return {name: index for name, index in self.relations("relkind = 'r'", f"name, {index}") if index and name in keyless} if keyless else {}

    def unfenced(self, modes: str = "OA") -> list[str]:
        return self.names(f"""relkind in ('r', 'p') and not exists (
            select from pg_trigger where (tgrelid, tgname) = (r.oid, '{NAME}') and tgenabled::text ~ '[{modes}]')""")

    def unpublished(self) -> list[str]:
        return self.names(f"""relkind = 'r' and r.oid not in (select prrelid from pg_publication_rel
            join pg_publication p on p.oid = prpubid where pubname = '{NAME}')""")

    @property
    def fence(self) -> int | None:
        """The state of the fence; None if this database takes part in no migration."""
        if not self.value(f"select to_regnamespace('{NAME}') is not null"):
            return None
        return int(self.value(f"select last_value from {NAME}.fence"))

    def set_fence(self, state: int) -> None:
        self.run(f"select setval('{NAME}.fence', %s)", state)

    @cached_property
    def slot(self) -> str:
        """The slot that this side has while it is the writer. Slot names are shared by all databases of a server."""
        if self.name == "cluster":
            return ROLLBACK_SLOT
        return f"{NAME}_{self.value('select oid from pg_database where datname = current_database()')}"

    @property
    def has_slot(self) -> bool:
        """A slot is invalidated, and has no restart_lsn, once it exceeds max_slot_wal_keep_size."""
        return bool(self.value("select restart_lsn is not null from pg_replication_slots where slot_name = %s", self.slot))

    def create_slot(self, seconds: float) -> None:
        """Creating a slot waits for all transactions of the server that have written."""
        self.drop_slots(self.slot)
        try:
            self.run("set local statement_timeout = %s; select pg_create_logical_replication_slot(%s, 'pgoutput')",
                     int(seconds * 1000), self.slot)
        except psycopg2.errors.QueryCanceled:
            raise Failure(f"an open transaction on the {self.name}'s server kept the replication slot from being"
                          f" created within {seconds} s. End that transaction, and try again") from None

    def drop_slots(self, pattern: str) -> None:
        """Waits for the subscriber of each slot to disconnect, and ends the connection of one that does not."""
        slots = "from pg_replication_slots where slot_name ~ %s and database = current_database()"

        def is_dropped() -> bool:
            try:
                self.run(f"select pg_drop_replication_slot(slot_name) {slots}", f"^({pattern})$")
            except psycopg2.errors.ObjectInUse:
                return False
            return True

        if not wait_until(is_dropped, 5, 0.02):
            self.run(f"select pg_terminate_backend(active_pid) {slots}", f"^({pattern})$")
            if not wait_until(is_dropped, 10, 0.1):
                raise Failure(f"the replication slot {pattern} in the {self.name} is still in use")

    def subscription(self, column: str) -> Any:
        """A column of this database's subscription; None without one."""
        return self.value(f"""select {column} from pg_subscription where subname = '{NAME}'
            and subdbid = (select oid from pg_database where datname = current_database())""")

    def tables_copying(self) -> int:
        return int(self.value("select count(*) from pg_subscription_rel where srsubid = %s and srsubstate not in ('r', 's')",
                              self.subscription("oid")))

    def subscribed(self) -> dict[str, bool]:
        """For each table of the subscription, whether its initial copy is complete."""
        return dict(self.rows(
            f"""select {RELATION_NAME}, srsubstate in ('r', 's') from pg_subscription_rel join pg_class c on c.oid = srrelid
            join pg_namespace n on n.oid = relnamespace where srsubid = %(oid)s""",
            {"oid": self.subscription("oid"), "keywords": self.migration.keywords}))


class Migration:
    """The request from Matriarch, the connections, and the state that the cluster's database keeps."""

    def __init__(self, request: dict[str, Any]) -> None:
        self.request = request
        try:
            self.cluster = Side(self, "cluster", {**request["local"], "dbname": request["database"]})
        except psycopg2.OperationalError:
            if request["action"] != "survey":
                raise
            # The template shows what a new database would get.
            self.cluster = Side(self, "cluster", {**request["local"], "dbname": "template1"})
            if self.cluster.value("select true from pg_database where datname = %s", request["database"]):
                raise
        self.lacks_database = self.cluster.address["dbname"] != request["database"]
        if self.cluster.value("select pg_is_in_recovery()"):
            raise Failure("this member is no longer the leader")
        self.keywords = self.cluster.column("select word from pg_get_keywords() where catcode <> 'U'")
        self.state: dict[str, Any] = {}
        self.read_state()

    def read_state(self) -> None:
        owner = self.cluster.value(
            f"select rolsuper from pg_namespace join pg_roles r on r.oid = nspowner where nspname = '{NAME}'")
        if owner is False:
            raise Failure(f"a role that is not a superuser owns the schema {NAME} in the cluster. Rename that schema")
        has_state = owner and self.cluster.value(f"select to_regclass('{NAME}.state') is not null")
        self.state = self.cluster.value(f"select value from {NAME}.state") if has_state else {}

    def save(self, **fields: Any) -> None:
        self.cluster.run(f"update {NAME}.state set value = value || %s::jsonb", json.dumps(fields))
        self.state.update(fields)

    @cached_property
    def source(self) -> Side:
        return self.connect_to_source(self.request["source"])

    @cached_property
    def source_admin(self) -> Side:
        """The connection that manages the source's subscription."""
        if not self.request.get("sourceAdmin"):
            return self.source
        admin = self.connect_to_source(self.request["sourceAdmin"])
        if identity(admin) != identity(self.source):
            raise Failure("migration.sourceAdmin names another database than migration.source")
        return admin

    def connect_to_source(self, text: str) -> Side:
        try:
            side = Side(self, "source", parse_address(text))
        except ValueError as error:
            raise Failure(str(error)) from None
        if identity(side) == identity(self.cluster):
            raise Failure("the source is the cluster's own database")
        if self.state and identity(side) != self.state["source"]:
            raise Failure("the secret names another database than the one that this migration was started with")
        return side

    @property
    def writer_is_source(self) -> bool:
        """Also before the start."""
        return self.state.get("writer") != "cluster"

    @property
    def writer(self) -> Side:
        return self.cluster if self.state["writer"] == "cluster" else self.source

    @property
    def follower(self) -> Side:
        return self.source if self.state["writer"] == "cluster" else self.cluster

    def admin(self, side: Side) -> Side:
        return self.source_admin if side.name == "source" else side

    @property
    def timeline(self) -> int:
        """A failover can lose changes that the source's slot has already passed, so a proof is about one timeline."""
        return int(self.cluster.value("select left(pg_walfile_name(pg_current_wal_lsn()), 8)"), 16)

    def schema_digest(self) -> str:
        """What a proof is about: the tables of both sides, and their entries in the publication."""
        published = self.writer.column(
            f"select r.oid from pg_publication_rel r join pg_publication p on p.oid = prpubid where pubname = '{NAME}' order by 1")
        return hashlib.sha256(json.dumps([self.source.tables_digest(), self.cluster.tables_digest(), published]).encode()).hexdigest()

    def schema_changes(self) -> list[str]:
        """How the writer's tables differ from the follower's. Logical replication does not carry DDL."""
        writer, follower = self.writer, self.follower
        written, followed = writer.tables(), follower.tables()
        changes = []
        for table, columns in written.items():
            if table not in followed:
                changes.append(f"the table {table} is missing in the {follower.name}")
                continue
            for name in sorted({*columns, *followed[table]}):
                new, old = columns.get(name), followed[table].get(name)
                if new != old:
                    changes.append(f"the column {table}.{name} is {new or 'missing'} in the {writer.name}"
                                   f" and {old or 'missing'} in the {follower.name}")
        changes += [f"the table {table} is missing in the {writer.name}" for table in followed if table not in written]
        sequences = set(follower.names("relkind = 'S'"))
        return changes + [f"the sequence {name} is missing in the {follower.name}"
                          for name in writer.names("relkind = 'S'") if name not in sequences]

    def unfollowed(self) -> list[str]:
        """The writer's tables whose changes would not arrive, or whose writes would not be fenced."""
        writer, subscribed = self.writer, self.follower.subscribed()
        missing = [table for table in writer.names("relkind = 'r'") if table not in subscribed]
        return sorted({*missing, *writer.unpublished(), *writer.unfenced()})

    def last_error(self) -> str | None:
        """The newest error of the cluster's replication workers in the last half minute, from Spilo's CSV log."""
        path = self.cluster.value("select pg_current_logfile('csvlog')")
        if not path:
            return None
        tail = bytes(self.cluster.value(
            "select pg_read_binary_file(%s, greatest((pg_stat_file(%s)).size - 262144, 0), 262144)", path, path))
        # 57P01 is the regular end of a worker whose subscription is disabled.
        errors = re.findall(
            r'^([^,\n]+),[^\n]*?,(?:ERROR|FATAL),(?!57P01)\w{5},"((?:[^"]|"")*)",(?:[^"\n]|"[^"]*")*?"logical replication \w* ?worker"',
            tail.decode(errors="replace"), re.MULTILINE)
        if errors and self.cluster.value("select %s::timestamptz > now() - interval '30 s'", errors[-1][0]):
            return " ".join(errors[-1][1].replace('""', '"').split())[:500]
        return None


def identity(side: Side) -> str:
    return str(side.value("select system_identifier || '/' || current_database() from pg_control_system()"))
