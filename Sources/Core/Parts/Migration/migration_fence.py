"""The write fence and the other objects in the schema matriarch_migration, and how writes are stopped for a moment."""

from collections.abc import Iterator
from contextlib import closing, contextmanager

import psycopg2.errors  # type: ignore[import-untyped]
from migration_sides import CLOSED, MARKER, NAME, RECLAIMED, Failure, Side

# The advisory lock at which transactions wait that have not written, and hold no lock that a writer may need.
ENTRANCE = "1296127058, 74"
# In seconds: how long writers wait for each other to finish, and after what silence the server opens the gate itself.
DRAIN, SILENCE = 2, 8

# A statement that writes holds a weak lock on `gate` until its transaction ends, so an exclusive lock on that one
# table waits for all writers. The state is a sequence, because every snapshot sees a sequence's latest value.
TABLES = f"""
create schema {NAME};
create table {NAME}.gate ();
create sequence {NAME}.fence;
create table {MARKER} (id int primary key, value text);
insert into {MARKER} values (1, '');
drop publication if exists {NAME};
create publication {NAME};
"""
FENCE = f"""
create or replace function {NAME}.check_fence() returns trigger language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$ begin
    if current_setting('session_replication_role') = 'replica' then
        perform from pg_stat_subscription where pid = pg_backend_pid() and subname = '{NAME}';
        if found then return null; end if;
    end if;
    if pg_current_xact_id_if_assigned() is null and not pg_try_advisory_xact_lock_shared({ENTRANCE}) then
        perform from pg_locks where pid = pg_backend_pid() and locktype = 'advisory';
        if not found then perform pg_advisory_xact_lock_shared({ENTRANCE}); end if;
    end if;
    lock table {NAME}.gate in row share mode;
    if (select last_value from {NAME}.fence) = {CLOSED} then
        raise read_only_sql_transaction using message = 'writes to this database are disabled by matriarch migrate',
            hint = 'Connect to the other database of the migration. To use this copy on its own, see "Finish" in docs/setup/migrate.md.';
    end if;
    return null;
end $$;
"""
# The operator calls take_over in the source if the cluster is lost. Replicated rows have not advanced the sequences.
# A superuser reads each table as its owner (S17), who cannot see all rows if the table forces row security.
TAKE_OVER = f"""
create or replace function {NAME}.advance_sequences() returns void language plpgsql
set search_path = pg_catalog, pg_temp set row_security = off as $$
declare s record; query text; used bigint; is_superuser boolean = (select rolsuper from pg_roles where rolname = current_user);
begin
    for s in select distinct seqrelid::regclass as sequence, attrelid::regclass as relation, attname, seqincrement > 0 as rises,
            seqmin, seqmax, relowner::regrole, relforcerowsecurity
        from (select objid, refobjid, refobjsubid from pg_depend where classid = 'pg_class'::regclass and refclassid = classid
            union select refobjid, adrelid, adnum from pg_depend join pg_attrdef d on (classid, objid) = (d.tableoid, d.oid)
        ) uses (seqrelid, attrelid, attnum) join pg_sequence using (seqrelid) join pg_attribute using (attrelid, attnum)
        join pg_class c on c.oid = attrelid join pg_type t on t.oid = atttypid
        join pg_trigger on (tgrelid, tgname) = (attrelid, '{NAME}') where typcategory = 'N'
    loop
        query = format('select %s(%I)::bigint from %s where %2$I between %4$s and %5$s',
            case when s.rises then 'max' else 'min' end, s.attname, s.relation, s.seqmin, s.seqmax);
        if not is_superuser then
            execute query into used;
        elsif s.relforcerowsecurity then
            raise warning 'advance the sequence % yourself', s.sequence;
            continue;
        else
            execute format('create function pg_temp.used() returns bigint language plpgsql security definer as %L;
                alter function pg_temp.used() owner to %s', 'begin return (' || query || '); end', s.relowner);
            execute 'select pg_temp.used()' into used;
            set search_path = pg_catalog, pg_temp;
            drop function pg_temp.used();
        end if;
        execute format('select setval($1, $2) from %s where $2 %s last_value', s.sequence, case when s.rises then '>=' else '<=' end)
            using s.sequence, used;
    end loop;
end $$;
create or replace function {NAME}.take_over() returns void language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$ begin
    perform from pg_subscription join pg_database d on d.oid = subdbid
        where subname = '{NAME}' and subenabled and datname = current_database();
    if found then raise 'first run ALTER SUBSCRIPTION {NAME} DISABLE'; end if;
    perform {NAME}.advance_sequences();
    perform setval('{NAME}.fence', {RECLAIMED});
end $$;
"""


def install(side: Side) -> None:
    """Creates the objects, or updates those of an earlier release. The caller provides the transaction."""
    side.run((TABLES if side.fence is None else "") + FENCE + (TAKE_OVER if side.name == "source" else ""))
    if side.name == "cluster":
        side.run(f"create table if not exists {NAME}.state (value jsonb not null)")
    # Default privileges must not let other roles open the fence. Backups that those roles take must keep working.
    others = ", ".join(["public", *side.column(
        f"""select distinct grantee::regrole::text from pg_namespace n join pg_class on relnamespace = n.oid
        join pg_proc on pronamespace = n.oid, aclexplode(relacl || nspacl || proacl)
        where nspname = '{NAME}' and grantee not in (0, relowner) and pg_get_userbyid(grantee) !~ '^{NAME}'""")])
    for objects in ("all tables in schema", "all sequences in schema", "all functions in schema", "schema"):
        side.run(f"revoke all on {objects} {NAME} from {others}")
    side.run(f"grant usage on schema {NAME} to public; grant select on {NAME}.gate, {NAME}.fence, {MARKER} to public")


def add_triggers(side: Side) -> None:
    """In the source, the triggers also fire for bulk loaders that set session_replication_role."""
    for table in side.unfenced("A" if side.name == "source" else "OA"):
        side.change_table(
            f"create or replace trigger {NAME} before insert or update or delete or truncate on {table}"
            f" for each statement execute function {NAME}.check_fence()"
            + (f"; alter table only {table} enable always trigger {NAME}" if side.name == "source" else ""))


@contextmanager
def writes_stopped(side: Side) -> Iterator[Side]:
    """Waits for the transactions that have written, and makes further writers wait. Readers are not affected.

    Yields the session that holds the gate. A statement that succeeds there proves that the gate was never released.
    """
    def acquire(statement: str, seconds: float) -> bool:
        try:
            gate.run(f"savepoint attempt; set local lock_timeout = '{seconds}s'; {statement}")
        except (psycopg2.errors.LockNotAvailable, psycopg2.errors.DeadlockDetected):
            gate.run("rollback to attempt")
            return False
        return True

    gate = side.another()
    gate.run(f"set idle_in_transaction_session_timeout = '{SILENCE}s'")
    with closing(gate.connection), gate.transaction():
        # A transaction that has a row lock or an advisory lock passes the entrance, because a writer may need that lock.
        # For the same reason, the first attempts at the gate give way quickly.
        if not (acquire(f"select pg_advisory_xact_lock({ENTRANCE})", DRAIN) and any(
                acquire(f"lock table {NAME}.gate in exclusive mode", seconds) for seconds in [0.1] * 6 + [DRAIN - 0.6])):
            raise Failure(f"a transaction that writes to the {side.name} did not end within {DRAIN} s."
                          " Try again when no long transaction is running")
        yield gate
