"""The fence's first part, loaded into the image's Patroni as in a member, and what PostgreSQL makes of its result."""

import json
import pathlib
import subprocess
import tempfile
import time

from member import SOURCES, Member, pg_ctl, run, sql

MODULE = pathlib.Path("/usr/lib/python3/dist-packages/usercustomize.py")
# Writes a value as Patroni does, and prints the line, and the value that Patroni would then read.
PROGRAM = """
import sys
from patroni import global_config
from patroni.dcs import Cluster, ClusterConfig, Member, Status, SyncState
from patroni.postgresql import Postgresql
from patroni.postgresql.config import ConfigWriter

mode, value, file = sys.argv[1:]
members = [Member(0, f"postgres-{number}", None, {}) for number in (1, 2, 3)]
cluster = Cluster(None, ClusterConfig(1, {"synchronous_mode": mode}, 1), None, Status.empty(), members, None, SyncState.empty(), None, None)
global_config.update(cluster)
server = Postgresql.__new__(Postgresql)
server.name, server._major_version = "postgres-1", 0
server.reset_cluster_info_state(cluster)
with ConfigWriter(file) as writer:
    writer.write_param("synchronous_standby_names", value)
written = open(file).read().split("'")[1]
server._cluster_info_state = {"synchronous_standby_names": written}
print(written, server.synchronous_standby_names(), sep="\\n")
"""
# Runs Patroni's own cycle on a leader without any replica, and prints the value that it leaves.
CYCLE = """
import json, sys
from unittest.mock import MagicMock
from patroni import global_config
from patroni.dcs import Cluster, ClusterConfig, Status, SyncState
from patroni.ha import Ha
from patroni.postgresql.sync import SyncHandler

mode, is_strict, value = json.loads(sys.argv[1])
parameters, name = {"synchronous_standby_names": value}, "synchronous_standby_names"
server = MagicMock(state="running", pg_stat_replication=list, last_operation=int, get_primary_timeline=lambda: 1,
                   synchronous_standby_names=lambda: parameters[name] or "")
server.name, server.sync_handler, server.config._server_parameters = "a", SyncHandler(server), parameters
server.config.set_synchronous_standby_names = lambda value: parameters.update({name: value})
loop = Ha.__new__(Ha)
settings = ClusterConfig(1, {"synchronous_mode": mode, "synchronous_mode_strict": is_strict}, 1)
loop.cluster = Cluster("1", settings, None, Status.empty(), [], None, SyncState(1, "a", None, 0), None, None)
loop.state_handler, loop.dcs, loop._promote_timestamp = server, MagicMock(loop_wait=2), 0
global_config.update(loop.cluster)
if value is None:
    loop.process_sync_replication_prepromote()
loop.process_sync_replication()
print(parameters[name])
"""
# Runs a leader's cycles, each with the replicas that stream and their positions, and prints the voters after each.
# The member key of the replica x expires after the first cycle.
DEPARTURE = """
import json, sys
from unittest.mock import MagicMock
from patroni import global_config
from patroni.dcs import Cluster, ClusterConfig, Member, Status, SyncState
from patroni.ha import Ha
from patroni.postgresql.sync import SyncHandler

count, cycles = json.loads(sys.argv[1])
voters, name = ",".join(cycles[0]), "synchronous_standby_names"
parameters, keys = {name: f"ANY {count} ({voters})"}, [SyncState(1, "a", voters, len(cycles[0]) - count)]
server = MagicMock(state="running", get_primary_timeline=lambda: 1, synchronous_standby_names=lambda: parameters[name])
server.name, server.sync_handler, server.config._server_parameters = "a", SyncHandler(server), parameters
server.config.set_synchronous_standby_names = lambda value: parameters.update({name: value}) or True
loop = Ha.__new__(Ha)
loop.state_handler, loop.dcs, loop._promote_timestamp = server, MagicMock(loop_wait=20), 1
loop.dcs.write_sync_state = lambda leader, names, quorum, version: keys.append(SyncState(1, leader, ",".join(sorted(names)), quorum)) or keys[-1]
settings = ClusterConfig(1, {"synchronous_mode": "quorum", "synchronous_mode_strict": True, "synchronous_node_count": count}, 1)
for number, replicas in enumerate(cycles, 1):
    server.last_operation = lambda: 100 * number
    server.pg_stat_replication = lambda: [dict(pid=1, application_name=replica, sync_state="quorum", flush_lsn=end) for replica, end in replicas.items()]
    members = [Member(1, replica, 1, {"state": "running"}) for replica in replicas if replica != "x" or number == 1]
    loop.cluster = Cluster("1", settings, None, Status.empty(), members, None, keys[-1], None, None)
    global_config.update(loop.cluster)
    loop.process_sync_replication()
    print("".join(keys[-1].voters) or "-")
"""
MEMBERS = '__any_member__,"postgres-2","postgres-3"'


class MembersOnly(Member):
    def setUp(self):
        super().setUp()
        MODULE.write_text("".join((SOURCES / "Fence" / name).read_text() for name in ("members_only.py", "fence.py")))
        self.addCleanup(MODULE.unlink)
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.folder.chmod(0o777)

    def written_and_read(self, mode, value, program="patroni"):
        (self.folder / program).write_text(PROGRAM)
        return run("python3", self.folder / program, mode, value, self.folder / "conf").split("\n")

    def test_only_patronis_own_wildcard_is_replaced(self):
        self.assertEqual(self.written_and_read("quorum", "ANY 1 (*)"), [f"ANY 1 ({MEMBERS})", "ANY 1 (*)"])
        self.assertEqual(self.written_and_read("on", "*"), [MEMBERS, "*"])
        self.assertEqual(self.written_and_read("on", '"postgres-2"'), ['"postgres-2"'] * 2)
        self.assertEqual(self.written_and_read("off", "*"), ["*", "*"])
        self.assertEqual(self.written_and_read("on", "*", program="other"), ["*", "*"])

    def test_a_leader_without_replicas_waits_exactly_in_strict_mode(self):
        (self.folder / "patroni").write_text(CYCLE)
        for mode, is_strict, before, after in [
            ("quorum", True, None, "ANY 1 (*)"), ("quorum", True, "ANY 1 (*)", "ANY 1 (*)"), (True, True, None, "*"),
            ("quorum", False, None, "None"), ("quorum", False, "ANY 1 (*)", "None"), (True, False, "*", "None"),
        ]:
            with self.subTest(mode=mode, is_strict=is_strict, before=before):
                self.assertEqual(run("python3", self.folder / "patroni", json.dumps([mode, is_strict, before])), after)

    def test_elections_need_a_departed_replica_until_the_others_have_its_commits(self):
        (self.folder / "patroni").write_text(DEPARTURE)
        two, three = {"b": 100, "c": 100}, {"b": 100, "c": 100, "d": 100}
        # The leader is at 200 when it notices the departure, and writes on.
        for count, cycles, voters in [
            (1, [two, {"c": 200}], "bc c"),
            (1, [two, {"c": 150}, {"c": 199}, {"c": 200}], "bc bc bc c"),
            (1, [two, {"c": 150}, {"b": 300, "c": 150}, {"b": 400, "c": 150}], "bc bc bc bc"),
            (1, [two, {"c": 150}, {}], "bc bc -"),
            (1, [two, {"c": 150}, {"b": 300, "c": 200}, {"c": 200}], "bc bc bc bc"),
            (1, [{"c": 100, "x": 100}, {"c": 150, "x": 200}, {"c": 250, "x": 300}, {"c": 400, "x": 400}], "cx cx cx c"),
            (1, [three, {"c": 150, "d": 150}, {"c": 150, "d": 300}], "bcd bcd cd"),
            (2, [three, {"c": 150, "d": 200}, {"c": 200, "d": 300}], "bcd bcd cd"),
            (2, [two, {"c": 150}], "bc c"),
        ]:
            with self.subTest(count=count, cycles=cycles):
                self.assertEqual(run("python3", self.folder / "patroni", json.dumps([count, cycles])).split(), voters.split())

    def test_postgres_lets_a_member_confirm_commits_and_no_other_client(self):
        sql(f"alter system set synchronous_standby_names = '{self.written_and_read('quorum', 'ANY 1 (*)')[0]}'")
        pg_ctl("reload")
        for name in ("postgres-2", "realtime"):
            run("mkdir", self.folder / name)
            receiver = subprocess.Popen(["pg_receivewal", "--synchronous", "-D", self.folder / name, "-d", f"application_name={name}"], user="postgres")
            self.addCleanup(receiver.wait)
            self.addCleanup(receiver.kill)
        query = "select application_name, sync_state from pg_stat_replication where state = 'streaming' and flush_lsn is not null order by 1"
        deadline = time.monotonic() + 60
        while len(sql(query).split()) < 2 and time.monotonic() < deadline:
            sql("set synchronous_commit = local; select pg_logical_emit_message(true, 'a', 'b')")
        self.assertEqual(sql(query).split(), ["postgres-2|quorum", "realtime|async"])
