"""Finds the objects of the source that logical replication cannot handle, or that a migration leaves out."""

import re

import psycopg2.errors  # type: ignore[import-untyped]
from migration_sides import Migration, Side


def incomparable(side: Side) -> list[str]:
    """Tables without a key that have a column without an equality operator. The subscriber cannot find their rows."""
    unkeyed = side.names("""relkind = 'r' and pg_has_role(relowner, 'usage') and not row_security_active(r.oid)
        and not exists (select from pg_index where indrelid = r.oid and indimmediate and (indisprimary or indisreplident))""")
    found = []
    for table in unkeyed:
        try:
            # Unlike planning the query, this calls no function of the application.
            side.run(f"prepare probe as select distinct t.* from only {table} t; deallocate probe")
        except psycopg2.errors.UndefinedFunction:
            found.append(table)
        except psycopg2.errors.SyntaxError:  # The table has no columns.
            pass
    return found


def generated_identities(side: Side) -> list[str]:
    """Tables whose replica identity has a generated column, which is not replicated. Before PostgreSQL 18, that
    matters only for a key. From 18, such a table refuses UPDATE and DELETE once it is published."""
    return side.names(f"""relkind = 'r' and exists (select from pg_attribute left join pg_index on indrelid = attrelid and indimmediate
        and (relreplident = 'd' and indisprimary or relreplident = 'i' and indisreplident) where attrelid = r.oid
        and attgenerated <> '' and not attisdropped and coalesce(attnum = any (indkey), {side.migration.cluster.version >= 18}))""")


def path_dependent(migration: Migration) -> list[str]:
    """The functions of indexes, constraints and generated columns that seem to name an object without its schema.
    Replication runs them with an empty search_path, as PostgreSQL 17 and later do for materialized views."""
    source = migration.source
    functions = source.rows(
        """with recursive views (oid) as (select oid from pg_class where relkind = 'm' and relispopulated and %s
            union select refobjid from views join pg_rewrite w on ev_class = views.oid
            join pg_depend on (classid, objid, refclassid) = (w.tableoid, w.oid, 'pg_class'::regclass))
        select p.oid::regprocedure::text, lower(proname), prosrc, exists (select from pg_depend where (refclassid, refobjid) = (p.tableoid, p.oid)
            and (classid in ('pg_class'::regclass, 'pg_constraint'::regclass) or (classid, objid) in (
                select d.tableoid, oid from pg_attrdef d join pg_attribute on (attrelid, attnum) = (adrelid, adnum) where attgenerated <> ''
                union all select tableoid, oid from pg_rewrite where ev_class in (table views))))
        from pg_proc p join pg_namespace n on n.oid = pronamespace where nspname = any (%s) and coalesce(proconfig::text, '') !~ 'search_path='
        and not exists (select from pg_depend where (classid, objid, deptype) = (p.tableoid, p.oid, 'e'))""",
        [migration.cluster.version >= 17, source.schemas])
    pending = [function for function in functions if function[3]]
    if not pending:
        return []
    routines, types = (set(source.column(
        f"select lower({prefix}name) from {catalog} group by 1 having bool_and({prefix}namespace <> 'pg_catalog'::regnamespace)"))
        for prefix, catalog in (("pro", "pg_proc"), ("typ", "pg_type")))
    found = []
    for name, _, body, _ in pending:
        code = re.sub(r"""--.*|'[^']*'|\"""", "", body.lower())
        if routines.intersection(re.findall(r"(?<![\w.])(\w+)\s*\(", code)) or types.intersection(
                re.findall(r"(?:\bfrom\s|\bjoin\s|::)\s*(\w+)(?![\w.])", code)):
            found.append(name)
        else:
            called = re.findall(r"\.(\w+)\s*\(", code)
            pending += [function for function in functions if function[1] in called and function not in pending]
    return sorted(found)


def attachments(migration: Migration) -> list[str]:
    """What an application has added to the tables of excluded schemas: policies, and objects that use migrated ones."""
    return migration.source.column(
        """select distinct o.type || ' ' || o.identity from pg_depend d join pg_class c on (d.refclassid, d.refobjid) = (c.tableoid, c.oid)
        join pg_namespace n on n.oid = relnamespace, pg_identify_object(d.classid, d.objid, 0) o
        where d.deptype = 'a' and nspname = any (%s::text[]) and (o.type = 'policy' or exists (
            select from pg_depend e, pg_identify_object(e.refclassid, e.refobjid, 0) used where (e.classid, e.objid) = (d.classid, d.objid)
            and used.schema in (select quote_ident(name) from unnest(%s::text[]) name))) order by 1""",
        migration.request["excludeSchemas"], migration.source.schemas)


def newly_public(migration: Migration) -> list[str]:
    """What the source grants to PUBLIC, if only the cluster has Supabase's role for anonymous requests."""
    if [bool(side.value("select to_regrole('anon')")) for side in (migration.source, migration.cluster)] != [False, True]:
        return []
    return migration.source.column(
        """select name from (select tableoid, oid, relnamespace, oid::regclass::text from pg_class where relkind in ('r', 'p', 'v', 'm', 'f')
            and has_table_privilege('public', oid, 'select, insert, update, delete')
            union all select tableoid, oid, pronamespace, oid::regprocedure::text from pg_proc
            where prosecdef and prorettype <> 'trigger'::regtype and has_function_privilege('public', oid, 'execute')) o (catalog, oid, schema, name)
        where schema = to_regnamespace('public') and not exists (select from pg_depend where (classid, objid, deptype) = (catalog, oid, 'e')) order by 1""")


def server_settings(migration: Migration) -> list[str]:
    """The settings in the source's configuration file that change the results of queries, and that the cluster lacks."""
    old, new = (dict(side.rows(
        """select name, replace(reset_val, 'Etc/', '') from pg_settings where name in ('TimeZone', 'DateStyle', 'IntervalStyle',
        'default_text_search_config', 'default_transaction_isolation', 'standard_conforming_strings')
        and name not in (select split_part(unnest(setconfig), '=', 1) from pg_db_role_setting where setrole = 0
            and setdatabase = (select oid from pg_database where datname = current_database()))"""))
        for side in (migration.source, migration.cluster))
    return [f"{name} = {value}" for name, value in sorted(old.items()) if new.get(name, value) != value]
