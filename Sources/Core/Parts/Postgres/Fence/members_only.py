"""Lets only members confirm commits in Patroni's synchronous modes.

While no replica streams, Patroni up to 4.1.4 writes `*` into synchronous_standby_names. Any replication client then
confirms commits, also one that keeps no copy. This code writes the members' names instead, and shows Patroni its `*`
again when it reads the parameter, so none of Patroni's decisions change.

It is the first part of the fence's program, which Python also imports as `usercustomize` at each start.
"""

import importlib
import re
from typing import Any

# Comes first in the list, so that the list can be recognized and is never empty.
MARKER = "__any_member__"


def restrict_wildcard() -> None:
    sync = importlib.import_module("patroni.postgresql.sync")
    if hasattr(sync, "SYNC_STRICT_PLACEHOLDER"):
        return
    settings = importlib.import_module("patroni.global_config")
    server = importlib.import_module("patroni.postgresql").Postgresql
    writer = importlib.import_module("patroni.postgresql.config").ConfigWriter
    begin_cycle, read, write = server.reset_cluster_info_state, server.synchronous_standby_names, writer.write_param
    # A member whose key has expired stays in the set, so that it confirms commits as soon as it is back.
    members: "set[str]" = set()

    def remember_members(self: Any, cluster: Any, *arguments: Any, **options: Any) -> None:
        if cluster is not None:
            members.update(member.name for member in cluster.members if member.name != self.name)
        begin_cycle(self, cluster, *arguments, **options)

    def write_members(self: Any, name: str, value: Any) -> None:
        if name == "synchronous_standby_names" and settings.is_synchronous_mode:
            quoted = ['"' + member.replace('"', '""') + '"' for member in sorted(members)]
            value = value.replace("*", ",".join([MARKER, *quoted]))
        write(self, name, value)

    def read_wildcard(self: Any) -> str:
        return re.sub(MARKER + r'(,"([^"]|"")*")*', "*", read(self))

    server.reset_cluster_info_state, server.synchronous_standby_names = remember_members, read_wildcard
    writer.write_param = write_members


if __name__ == "usercustomize":
    with open("/proc/self/cmdline", "rb") as command:
        is_patroni = any(word.endswith(b"/patroni") for word in command.read().split(b"\0")[:2])
    if is_patroni and tuple(map(int, importlib.import_module("patroni.version").__version__.split(".")[:2])) >= (3, 3):
        restrict_wildcard()
    # Python ignores this error. It keeps the fence's own imports out of every other program.
    raise ImportError(name=__name__)
