"""What Patroni, etcd and HAProxy's statistics say over HTTP."""

import http.server
import json
import re
import threading
import time

from docker import image, project_of
from world import digest, long, merged, yaml


class Component:
    """A container that answers over HTTP, if it has a kind."""

    KINDS = {
        "patroni": ("spilo|patroni", 8008),
        "etcd": ("etcd", 2379),
        "haproxy": ("haproxy", 7000),
    }

    def __init__(self, server, container):
        self.server, self.container, config = server, container, container["Config"]
        self.variables = dict(e.split("=", 1) for e in config["Env"])
        # An image can have any name; whoever is told a scope is a Patroni.
        self.kind = next(
            (k for k, (pattern, _) in self.KINDS.items() if re.search(pattern, config["Image"])),
            "patroni" if "SCOPE" in self.variables else None,
        )
        # A job in Patroni's image runs its own program.
        if self.kind == "patroni" and config["Cmd"] != image(config["Image"], {})[0]["Cmd"]:
            self.kind = None
        self.name = self.variables.get("ETCD_NAME", "default") if self.kind == "etcd" else config["Hostname"]
        self.address = next(iter(container["NetworkSettings"]["Networks"].values()))["IPAddress"]

    def places(self, is_only_server):
        """Where it listens: in its network, and at its published port."""
        if not self.kind:
            return []
        port = self.KINDS[self.kind][1]
        # All servers share one loopback.
        everywhere = self.server.addresses + ["127.0.0.1"] * is_only_server
        if not self.address:
            return [(a, port) for a in everywhere]
        published = self.container["HostConfig"]["PortBindings"].get(f"{port}/tcp", [])
        return [(self.address, port)] + [
            (a, int(b["HostPort"]))
            for b in published
            for a in (everywhere if b["HostIp"] in ("", "0.0.0.0") else [b["HostIp"]])
        ]


class Patroni:
    def __init__(self, told, manifest, members):
        self.told, self.members = told, members
        self.leader = told.get("leader") or next((m.name for m in members), None)
        usual = {
            "ttl": 30,
            "loop_wait": 10,
            "retry_timeout": 10,
            "maximum_lag_on_failover": 33554432,
            "postgresql": {
                "use_pg_rewind": True,
                "use_slots": True,
                "parameters": {"max_connections": 100},
            },
        }
        declared = manifest.get("postgres", {}).get("configuration", {})
        self.configuration = merged(merged(usual, declared), told.get("config", {}))
        self.pause = {"pause": True} if told.get("pause") else {}

    def answer(self, member, path):
        if "says" in self.about(member):
            return 200, long(self.about(member)["says"])
        scope = member.variables.get("SCOPE", "")
        if path == "/config":
            return 200, self.configuration
        if path == "/history":
            terms, every = self.told.get("history", []), self.told.get("every")

            def since(n):
                ago = time.gmtime(time.time() - every * (len(terms) - n + 1)) if every else None
                return time.strftime("%Y-%m-%dT%H:%M:%S.000000+00:00", ago) if ago else ""

            return 200, [
                [n, 100663296, "no recovery target specified", since(n), name]
                for n, name in enumerate(terms, 1)
            ]
        if path == "/cluster":
            return 200, {
                "members": [self.line(m) for m in self.members],
                "scope": scope,
                **self.pause,
            }
        version = str(self.told.get("version", "4.0.4"))
        own = {
            "state": "running",
            "role": "replica",
            "timeline": 1,
            "server_version": self.told.get("server", 170005),
            "dcs_last_seen": int(time.time()),
            "database_system_identifier": "7400000000000000001",
            "postmaster_start_time": "2026-11-23 07:02:32.213774+00:00",
            "patroni": {"version": version, "scope": scope, "name": member.name},
            **self.pause,
        }
        if member.name == self.leader:
            own["role"] = "primary" if version >= "4" else "master"
            own["xlog"] = {"location": 84110656}
            own["replication"] = [
                {
                    "application_name": m.name,
                    "client_addr": m.address,
                    "state": "streaming",
                    "sync_state": self.kind(m),
                }
                for m in self.members
                if m is not member
            ]
        else:
            own["xlog"] = {
                "received_location": 84110656,
                "replayed_location": 84110656,
                "paused": False,
            }
            is_led = self.leader != "nobody"
            own |= {"replication_state": "streaming"} if is_led else {"cluster_unlocked": True}
        return 200, merged(own, {k: v for k, v in self.about(member).items() if k != "listed"})

    def about(self, member):
        return self.told.get("members", {}).get(member.name, {})

    def kind(self, member):
        about = self.about(member)
        if about.get("quorum_standby"):
            return "quorum"
        return "sync" if about.get("sync_standby") else "async"

    def line(self, member):
        """Its line in `GET /cluster`, with the addresses that Spilo gives it."""
        own = yaml.safe_load(member.variables.get("SPILO_CONFIGURATION", "{}"))

        def address(part, variable, port):
            default = member.variables.get(
                variable, f"{member.address or member.server.addresses[0]}:{port}"
            )
            return own.get(part, {}).get("connect_address", default)

        host, port = address("postgresql", "PG_CONNECT_ADDRESS", 5432).rsplit(":", 1)
        api = f"http://{address('restapi', 'RESTAPI_CONNECT_ADDRESS', 8008)}/patroni"
        line = {
            "name": member.name,
            "role": "leader",
            "state": "running",
            "api_url": api,
            "host": host,
            "port": int(port),
            "timeline": 1,
        }
        if member.name != self.leader:
            line |= {"role": "replica", "lag": 0}
        if member.name != self.leader != "nobody":
            line["state"] = "streaming"
        return merged(line, self.about(member).get("listed", {}))


class Etcd:
    def __init__(self, told, members):
        self.alarm, self.members = told.get("alarm"), members
        self.reason = told.get("reason") or self.alarm and f"ALARM {self.alarm}"

    def answer(self, member, path):
        def number(m):
            return str(int(digest(m.name)[:15], 16))

        def url(m, variable, port):
            return m.variables.get(variable, f"http://{m.server.addresses[0]}:{port}")

        header = {"cluster_id": "1", "member_id": number(member), "raft_term": "2"}
        if path == "/health":
            if self.reason:
                return 503, {"health": "false", "reason": self.reason}
            return 200, {"health": "true", "reason": ""}
        if path.endswith("/member/list"):
            return 200, {
                "header": header,
                "members": [
                    {
                        "ID": number(m),
                        "name": m.name,
                        "peerURLs": [url(m, "ETCD_INITIAL_ADVERTISE_PEER_URLS", 2380)],
                        "clientURLs": [url(m, "ETCD_ADVERTISE_CLIENT_URLS", 2379)],
                    }
                    for m in self.members
                ],
            }
        if path.endswith("/maintenance/alarm"):
            return 200, {
                "header": header,
                "alarms": [
                    {"memberID": number(m), "alarm": self.alarm} for m in self.members if self.alarm
                ],
            }
        if path.endswith("/maintenance/status"):
            used = str(2 << 30 if self.alarm == "NOSPACE" else 49152)
            status = {
                "header": header,
                "version": member.container["Config"]["Image"].split(":v")[-1],
                "dbSize": used,
                "dbSizeInUse": used,
                "leader": number(self.members[0]),
                "raftIndex": "65",
                "raftAppliedIndex": "65",
                "raftTerm": "2",
            }
            if self.alarm:
                status["errors"] = [f"memberID:{number(member)} alarm:{self.alarm} "]
            return 200, status
        return 404, {"error": "not found"}


class HAProxy:
    """The statistics of the file that it has."""

    def __init__(self, leader, stopped):
        self.leader, self.stopped = leader, stopped

    def answer(self, proxy, path):
        rows, backend = ["# pxname,svname,status"], None
        home = proxy.server.homes[project_of(proxy.container)]
        for line in proxy.server.text(home + "/haproxy/haproxy.cfg").splitlines():
            words = line.split()
            if words[:1] == ["backend"]:
                backend = words[1]
                rows.append(f"{backend},BACKEND,UP")
            elif words[:1] == ["server"]:
                is_up = (words[1] == self.leader) == (backend == "pg_write") and words[1] not in self.stopped
                rows.append(f"{backend},{words[1]},{'UP' if is_up else 'DOWN'}")
        return 200, "\n".join(rows) + "\n"


def serve(place, component, answers):
    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self):
            self.rfile.read(int(self.headers.get("Content-Length") or 0))
            is_look = self.command == "GET" or component.kind == "etcd"  # which is asked by POST
            status, value = 501, "this only shows"
            if is_look:
                status, value = answers.answer(component, self.path.split("?")[0])
            body = (value if isinstance(value, str) else json.dumps(value)).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_PATCH = do_PUT = do_DELETE = do_GET

        def log_message(self, *_):
            pass

    server = http.server.ThreadingHTTPServer(place, Handler)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
