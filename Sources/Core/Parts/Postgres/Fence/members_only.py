"""Lets only members confirm commits in Patroni's synchronous modes.

While no replica streams, Patroni up to 4.1.4 writes `*` into synchronous_standby_names. Any replication client then
confirms commits, also one that keeps no copy. This code writes the members' names instead, and shows Patroni its `*`
again when it reads the parameter.

It also corrects three transitions of those versions. In quorum mode, a leader that is promoted without any replica
ignores strict mode, and a departed replica leaves the election before the others have its commits. In both modes, the
`*` outlasts the end of strict mode.

It is the first part of the fence's program, which Python also imports as `usercustomize` at each start.
"""

import importlib
import re
from typing import Any

# Comes first in the list, so that the list can be recognized and is never empty.
MARKER = "__any_member__"


def restrict_wildcard() -> None:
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


def follow_strict_mode(handler: Any) -> None:
    settings = importlib.import_module("patroni.global_config")
    loop = importlib.import_module("patroni.ha").Ha
    set_names, process = handler.set_synchronous_standby_names, loop.process_sync_replication

    def require_standbys(self: Any, names: Any, num: Any = None) -> None:
        # Only Patroni 4 passes a number.
        set_names(self, names, *([] if num is None else [max(num, settings.min_synchronous_nodes)]))

    def end_wildcard(self: Any) -> None:
        process(self)
        names = self.state_handler.config._server_parameters.get("synchronous_standby_names") or ""
        if "*" in names and settings.is_synchronous_mode and not settings.is_synchronous_mode_strict:
            self.state_handler.config.set_synchronous_standby_names(None)

    handler.set_synchronous_standby_names, loop.process_sync_replication = require_standbys, end_wildcard


def keep_departed_voters() -> None:
    """A replica may be the only one that has a commit, so elections must need it until the others have caught up."""
    loop = importlib.import_module("patroni.ha")
    if not hasattr(loop, "QuorumStateResolver"):
        return
    resolve, process = loop.QuorumStateResolver, loop.Ha._process_quorum_replication
    # The leader's WAL position when it first missed each voter.
    departures: "dict[str, int]" = {}

    def awaited(server: Any, state: Any) -> "set[str]":
        voters = {name for name in state["sync"] if name in state["voters"] or name == state["leader"]}
        remaining = {name for name in voters if name in state["active"]}
        flushed = {row["application_name"]: row["flush_lsn"] or 0 for row in server.pg_stat_replication()}
        earlier = departures if state["leader"] == state["leader_wanted"] else {}
        # A replica that only its tags or its expired member key exclude still confirms commits.
        positions = {name: max(earlier.get(name) or server.last_operation(), flushed.get(name, 0)) for name in voters - remaining}
        departures.clear()
        departures.update(positions)
        # With a quorum of 0, each voter has every commit.
        if not positions or not state["quorum"]:
            return set()
        reached = sum(flushed.get(name, 0) >= max(positions.values()) for name in remaining)
        return set(positions) if reached < min(len(remaining), state["numsync"]) else set()

    def process_with_awaited(self: Any) -> None:
        def resolve_with_awaited(**state: Any) -> Any:
            return resolve(**{**state, "active": {*state["active"], *awaited(self.state_handler, state)}})

        vars(loop)["QuorumStateResolver"] = resolve_with_awaited
        process(self)

    loop.Ha._process_quorum_replication = process_with_awaited


if __name__ == "usercustomize":
    with open("/proc/self/cmdline", "rb") as command:
        is_patroni = any(word.endswith(b"/patroni") for word in command.read().split(b"\0")[:2])
    if is_patroni and tuple(map(int, importlib.import_module("patroni.version").__version__.split(".")[:2])) >= (3, 3):
        sync = importlib.import_module("patroni.postgresql.sync")
        if not hasattr(sync, "SYNC_STRICT_PLACEHOLDER"):
            restrict_wildcard()
            follow_strict_mode(sync.SyncHandler)
            keep_departed_voters()
    # Python ignores this error. It keeps the fence's own imports out of every other program.
    raise ImportError(name=__name__)
