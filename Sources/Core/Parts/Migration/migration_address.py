"""Reads the source's connection string. No message quotes any part of it that could belong to the password."""

import re
from urllib.parse import quote, unquote_plus

import psycopg2  # type: ignore[import-untyped]
import psycopg2.extensions  # type: ignore[import-untyped]

# Options of Prisma, SQLAlchemy and JDBC that configure only that client.
CLIENT_OPTIONS = """schema connection_limit pool_timeout pgbouncer socket_timeout statement_cache_size
prepared_statement_cache_size async_fallback currentSchema ApplicationName prepareThreshold reWriteBatchedInserts
stringtype tcpKeepAlive connectTimeout socketTimeout loginTimeout defaultRowFetchSize""".split()
# With these, the client notices a dead server within a minute.
DEFAULTS = {"connect_timeout": "10", "keepalives_idle": "20", "keepalives_interval": "10", "keepalives_count": "3",
            "tcp_user_timeout": "60000"}
UNENCODED = "the connection string's user or password contains @ or /. Write @ as %40, and / as %2F"


def parsed(text: str) -> dict[str, str] | None:
    try:
        return dict(psycopg2.extensions.parse_dsn(text))
    except (psycopg2.Error, ValueError):
        return None


def libpq_uri(text: str) -> str:
    """Translates the URIs of other drivers. Any other text stays as it is."""
    uri = re.fullmatch(r"(jdbc:)?postgres(?:ql)?(?:\+\w+)?://([^@/]*@)?([^?]*)\??(.*)", text, re.DOTALL)
    if not uri:
        return text
    is_jdbc, login, place, query = uri.groups("")
    if "@" in place:
        raise ValueError(UNENCODED)
    options = []
    for name, _, value in (option.partition("=") for option in query.split("&") if option):
        if name == "ssl":
            name, value = "sslmode", {"true": "require", "": "require", "false": "disable"}.get(value, value)
            if "sslmode=" in query:
                continue
        if name in CLIENT_OPTIONS:
            continue
        if parsed(f"postgresql:///?{name}=1") is None:
            if "@" in query and "password=" not in query:
                raise ValueError(UNENCODED)
            which = "an option" if "password=" in query or not login else f"the option {name},"
            raise ValueError(f"the connection string has {which} which libpq does not know. Remove it")
        options.append(f"{name}={quote(unquote_plus(value)) if is_jdbc else value}")
    return f"postgresql://{login}{place}?{'&'.join(options)}"


def parse_address(text: str) -> dict[str, str]:
    """libpq's parameters. Raises a ValueError with a message for the user."""
    given = parsed(libpq_uri(text.strip().removeprefix("\ufeff")))
    if given is None:
        raise ValueError("the secret is not a connection string such as postgresql://user:password@host/database"
                         + (". Write % in the password as %25, and a space as %20" if re.match(r"\S*postgres\S*://.*[% ]", text) else ""))
    if not (given.get("host") or given.get("hostaddr")) or not given.get("user") or not given.get("dbname"):
        raise ValueError("the connection string must name a host, a user and a database")
    return {**DEFAULTS, **given}
