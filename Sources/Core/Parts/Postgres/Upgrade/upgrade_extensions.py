"""Updates the extensions of every database to the versions of the image."""

import os

import upgrade_common as common
from upgrade_common import Failure

# Spilo creates these objects in every database, and they prevent an update of pg_stat_statements.
DROP_SPILO_OBJECTS = """
drop extension if exists pg_stat_kcache;
drop view if exists metric_helpers.pg_stat_statements, metric_helpers.statements;
drop function if exists metric_helpers.pg_stat_statements(boolean), metric_helpers.statements(boolean);
"""


def update(extension: dict[str, str], database: str) -> None:
    name = extension["name"]
    if name == "pg_partman" and extension["extversion"].startswith(("3.", "4.")):
        raise Failure("version 5 needs a manual migration")
    statements = f"alter extension {extension['quoted']} update"
    if name in os.environ["UPGRADE_RECREATED"].split(","):
        statements = f"drop extension {name}; create extension {name} schema {extension['schema']}"
    elif name == "pg_stat_statements":
        statements = DROP_SPILO_OBJECTS + statements
    # TimescaleDB accepts its update only as a session's first statement. psql sends one -c as one transaction.
    variables = common.session(database)
    variables["PGOPTIONS"] += " -c client_min_messages=error -c lock_timeout=5s"
    common.run([common.binary(common.data_version(), "psql"), "-Xqw", "-c", statements], **variables)
    if name == "postgis" and (kept := common.sql("select proname from pg_proc where proname ~ '_deprecated_by_postgis_'", database)):
        raise Failure(f"views still use its old functions {kept}. Recreate those views, and run postgis_extensions_upgrade()")


def update_extensions(only: list[str] | None = None) -> list[str]:
    """Updates every outdated extension, each in a transaction of its own, and describes those that fail."""
    problems = []
    for database in common.databases():
        for extension in common.query(
                """select name, quote_ident(name) as quoted, extversion, extnamespace::regnamespace::text as schema
                from pg_available_extensions join pg_extension on extname = name where extversion <> default_version
                order by name""", database):
            try:
                if only is None or extension["name"] in only:
                    update(extension, database)
            except Failure as failure:
                problems.append(f"the extension {extension['name']} in the database {database} cannot be updated: "
                                + " ".join(str(failure).split("ERROR:", 1)[-1].split()))
    return problems


def update_as_promotion() -> list[str]:
    """What Spilo does in the rolling update that precedes an upgrade."""
    return update_extensions(os.environ["UPGRADE_UPDATED"].split(","))
