"""Compares the settings, roles and databases before and after an upgrade. Clients do not wait for either description."""

import json
import re
from contextlib import closing
from typing import Any

import database_comparison as comparison
import psycopg2  # type: ignore[import-untyped]
import upgrade_common as common
from dump_roles import RoleMap
from upgrade_common import WORK, Failure

BEFORE, RESULT = WORK / "before.json", WORK / "differences.json"
SIDES = ("old version", "new version")
# Spilo recreates these schemas at every promotion.
SPILO_SCHEMAS = "metric_helpers|zmon_utils"
# Patroni sets the excluded parameters according to each member's role.
SETTINGS = """select name, setting, vartype, source in ('default', 'override') as "isDefault" from pg_settings
where source <> 'client' and name !~ '^(synchronous_standby_names|primary_|recovery_|restore_command|archive_cleanup|transaction_[rid])'"""
PROPERTIES = """
select 'ATTRIBUTES OF ROLE ' || rolname as key, row(rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication,
    rolbypassrls, rolconnlimit, hashtext(rolpassword), extract(epoch from rolvaliduntil)::float8)::text as value
from pg_authid where rolname !~ '^pg_'
union all select 'DATABASE ' || datname, row(datdba::regrole, encoding, datcollate, datctype, datconnlimit)::text from pg_database"""


def describe_database(name: str, old: int, new: int) -> dict[str, str]:
    variables = common.session(name)
    variables["PGOPTIONS"] += " -c timezone=UTC"
    dump = common.run([common.binary(new, "pg_dump"), "--schema-only", "--no-subscriptions", "--lock-wait-timeout=60s",
                       f"--exclude-schema={SPILO_SCHEMAS}"], **variables)
    with closing(psycopg2.connect(host=variables["PGHOST"], port=variables["PGPORT"], dbname=name,
                                  options=variables["PGOPTIONS"], client_encoding="UTF8")) as connection:
        def query(statement: str, parameters: Any = None) -> list[Any]:
            cursor = connection.cursor()
            cursor.execute(statement, parameters)
            return list(cursor.fetchall())

        roles = [role for role, in query("select rolname from pg_roles")]
        facts = {key: text if key.startswith("OWNER OF ") else comparison.outline(text)
                 for key, text in comparison.definitions(comparison.entries(dump), RoleMap({}, roles, "postgres")).items()}
        schemas = query(f"select nspname from pg_namespace where nspname !~ '^(pg_.*|information_schema|{SPILO_SCHEMAS})$'")
        for access in comparison.privileges(query, [schema for schema, in schemas]):
            facts[f"PRIVILEGES ON {comparison.unquoted(access.target + access.column)} OF {access.owner}"] = comparison.describe(
                {grant for grant in access.grants if grant.privilege != "MAINTAIN" or old >= 17})
        facts.update({f"EXTENSION {extension}": version for extension, version in query("select extname, extversion from pg_extension")})
        facts.update({comparison.setting_key(*key): value for key, value in comparison.settings(query).items()})
        if name == "postgres":
            for member, group, inherits in comparison.memberships(query, [role for role in roles if not role.startswith("pg_")]):
                facts[f"MEMBERSHIP OF {member} IN {group}"] = str(inherits)
    return facts


def describe(old: int, new: int) -> dict[str, Any]:
    return dict(version=old, settings={row["name"]: row for row in common.query(SETTINGS)},
                properties={row["key"]: row["value"] for row in common.query(PROPERTIES)},
                databases={name: describe_database(name, old, new) for name in common.databases()})


def remember(version: int) -> None:
    """Describes the running server, before its upgrade to `version`."""
    RESULT.unlink(missing_ok=True)
    try:
        BEFORE.write_text(json.dumps(describe(common.data_version(), version)))
    except psycopg2.Error as error:
        raise Failure(f"the catalog could not be read: {error}") from None


def changed_settings(old: dict[str, Any], new: dict[str, Any]) -> list[str]:
    """The new version explains a default that has changed, and a parameter that it adds or removes."""
    found = []
    for name in sorted(old.keys() & new.keys()):
        before, after = old[name], new[name]
        # From version 15, wal_compression shows pglz for on, for example.
        if before["vartype"] == "bool" != after["vartype"]:
            after["setting"] = "off" if after["setting"].lower() in ("", "off", "false", "no", "0") else "on"
        if before["setting"] != after["setting"] and not (before["isDefault"] and after["isDefault"]):
            may_be_secret = re.search(r"command|\.", name)
            found.append(f"the parameter {name} has changed" + ("" if may_be_secret else f" from {before['setting']} to {after['setting']}"))
    return found


def compare() -> list[str]:
    """The differences from `remember`. The result is kept, because a repeated step would also see updated extensions."""
    try:
        if not RESULT.exists():
            old = json.loads(BEFORE.read_text())
            new = describe(old["version"], common.data_version())
            found = changed_settings(old["settings"], new["settings"])
            found += comparison.differences(old["properties"], new["properties"], SIDES).values()
            for name in sorted(old["databases"].keys() & new["databases"].keys()):
                found += [f"in the database {name}, {text}"
                          for text in comparison.differences(old["databases"][name], new["databases"][name], SIDES).values()]
            RESULT.write_text(json.dumps(found))
            BEFORE.unlink()
        return list(json.loads(RESULT.read_text()))
    except FileNotFoundError:
        return ["the versions were not compared, because this leader has no description of the old version"]
    except (Failure, ValueError, psycopg2.Error) as error:
        return [f"the versions could not be compared: {' '.join(str(error).split())}"]


def shortened(problems: list[str]) -> list[str]:
    """As many as the servers' notes can hold."""
    more = [f"{len(problems) - 50} more problems were found. The leader's {RESULT} lists all differences"]
    return [text[:600] for text in problems[:50]] + more * (len(problems) > 50)
