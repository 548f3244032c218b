#!/usr/bin/python3
"""controller.py PROGRAM MANIFEST [MINUTES]

Types docs/automate/controller.md in front of the lab's cluster, which is as MANIFEST says and has backups. With
MINUTES it then goes on for so long: faults, edits, two controllers and a person who applies, beside a writer.
"""

import contextlib
import http.server
import itertools
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request

sys.dont_write_bytecode = True
from browser import Browser  # noqa: E402

LAB = pathlib.Path(__file__).resolve().parent
PAGE = (LAB.parents[1] / "docs/automate/controller.md").read_text()
BLOCKS = [re.sub(r"(?m)^    ", "", block) for block in PAGE.split("\n\n") if block.startswith("    ")]
PLACE = "http://127.0.0.1:9817"


def block(start):
    return [text for text in BLOCKS if text.startswith(start)]


def until(what, condition, limit=240):
    end = time.monotonic() + limit
    while time.monotonic() < end:
        with contextlib.suppress(OSError):
            if found := condition():
                return print(time.strftime("%T"), what, flush=True) or found
        time.sleep(0.5)
    raise AssertionError(f"not within {limit} s: {what}")


def get(path, body=None, place=PLACE):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    return opener.open(place + path, body, 10).read().decode()


def state(place=PLACE):
    return re.findall(r'matriarch_watch_state\{.*state="(\w+)"\} 1', get("/metrics", place=place))


def screenshots(name, path, *words):
    """On a desk and on a phone. They stay in .state/screenshots, for a look."""
    (LAB / ".state/screenshots").mkdir(exist_ok=True)
    with Browser() as browser:
        for width in 1200, 360:
            sight = browser.see(PLACE + path, width)
            (LAB / f".state/screenshots/{name}-{width}.png").write_bytes(sight.png)
            assert all(word in sight.text for word in words), f"{name} shows {sight.text}"
            assert sight.width <= width, f"{name} needs {sight.width} pixels of {width}"
            assert all(address.startswith(PLACE) for address in sight.requests), sight.requests


class Team:
    """A repository, a person with a key, a chat, and controllers."""

    def __init__(self, program, manifest, folder):
        self.folder, self.work, self.heard, self.running = folder, folder / "work", [], []
        self.manifest = self.work / "clusters/cluster.yaml"
        self.manifest.parent.mkdir(parents=True)
        beside = os.path.dirname(os.path.abspath(manifest))
        self.manifest.write_text(re.sub(
            r"(identity|knownHosts): (\S+)", lambda found: f"{found[1]}: {os.path.join(beside, found[2])}",
            pathlib.Path(manifest).read_text()))
        (folder / "matriarch").symlink_to(os.path.abspath(program))
        secrets = dict(line.split("=", 1) for line in (LAB / ".state/secrets.env").read_text().split())
        self.secrets = [value for value in secrets.values() if len(value) > 12]
        self.environment = {
            "PATH": f"{folder}:{os.environ['PATH']}", "HOME": str(folder), **secrets,
            "PGPASSWORD": secrets["PGPASSWORD_SUPERUSER"], "MATRIARCH_WEBHOOK": self.listen()}
        self.type(f"""mkdir ~/.ssh; for key in id_ed25519 other; do ssh-keygen -qt ed25519 -N '' -f ~/.ssh/$key; done
            echo "ada $(cat ~/.ssh/id_ed25519.pub)" > approvers
            git config --global user.name ada; git config --global user.email ada@example.com
            git init -qb main --bare ~/origin; git init -qb main; git remote add origin ~/origin
            printf 'approvers\\npolicy.yaml\\n' > .git/info/exclude
            git add .; git commit -qm first; git push -qu origin main""")

    def listen(self):
        heard = self.heard

        class Chat(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                heard.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Chat)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return f"http://127.0.0.1:{server.server_port}/"

    def type(self, lines, check=True):
        done = subprocess.run(["bash", "-ec", lines], cwd=self.work, env=self.environment, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert not check or done.returncode == 0, f"{lines}\n{done.stdout}"
        return done.stdout

    def start(self, line):
        line = line.replace("git@git.example:ops/database.git", str(self.folder / "origin"))
        with open(self.folder / "log", "a") as log:
            self.running.append(subprocess.Popen(
                ["bash", "-c", f"exec {line}"], cwd=self.work, env=self.environment, stdin=subprocess.DEVNULL,
                stdout=log, stderr=log))
        return self.running[-1]

    def log(self):
        return (self.folder / "log").read_text()

    def push(self):
        self.type("git add .; git commit -q --allow-empty -m edit; git push -q")
        with contextlib.suppress(OSError):
            get("/look", b"{}")

    def edit(self, pattern, new):
        self.manifest.write_text(re.sub(pattern, new, self.manifest.read_text()))
        self.push()

    def other_image(self):
        self.edit(r"4\.0-p([23])", lambda found: f"4.0-p{5 - int(found[1])}")

    def policy(self, is_open):
        """The page's, with a window that is always or never there, and quicker."""
        text = block("apiVersion")[0].replace("Mon-Fri 02:00-04:00", "Mon-Sun")
        text = text.replace("2027-12-24..2028-01-02", "2099-01-01" if is_open else "Mon-Sun")
        (self.work / "policy.yaml").write_text(text + "\nevery: 10s\n")

    def approve(self, start, key="id_ed25519"):
        words = re.search(r"Approve: (\S+ [\w-]+)", get("/clusters/lab/plan"))
        if words:
            self.type(re.sub(r"shop 3f\S+?a1", words[1], block(start)[0]).replace("id_ed25519", key))
            self.push()
        return words

    def server(self, number, command):
        return self.type(f"ssh -F {LAB}/.state/ssh_config node-{number} '{command}'", check=False)

    def fault(self, *words):
        subprocess.run([LAB / "lab", "fault", *words], check=True, capture_output=True)

    def is_calm(self):
        """An hour of troubles moves the lead so often that this alone is red."""
        metrics = get("/metrics")
        red = re.findall(r'(?m)^matriarch_concern\{.*kind="(\w+)".* 2$', metrics)
        return state() == ["matches"] and ('matriarch_healthy{cluster="lab"} 1' in metrics or red == ["lead"])


def page(team):
    looking, applying = block("matriarch watch")
    controller = team.start(looking)
    until("it shows the cluster", lambda: "lab is healthy" in get("/") and get("/healthz") == "ok\n")
    team.other_image()
    until("it tells of the edit", lambda: [news["state"] for news in team.heard] == ["differs"])
    controller.send_signal(signal.SIGINT)
    assert controller.wait(30) == 0
    team.policy(is_open=False)
    told = team.type(block("matriarch plan")[0])
    assert "approval and window: switchover" in told, told

    controller = team.start(applying)
    until("it waits for an approval", lambda: state() == ["approval"])
    assert re.search("Approve: .*", told)[0] in get("/clusters/lab/plan"), "plan names another id"
    screenshots("fleet", "/", "lab is healthy", "waiting for approval")
    screenshots("status", "/clusters/lab/status", "postgres-2", "streaming")
    screenshots("plan", "/clusters/lab/plan", "switch over", "Approve: lab")
    team.approve("git -c", key="other")
    until("a stranger's approval is none", lambda: "not signed by one of the approvers" in get("/"))
    team.server(1, "docker stop lab-haproxy-1")
    until("it repairs meanwhile", lambda: "Up" in team.server(1, "docker ps -f name=haproxy"))
    until("the plan is the same again", lambda: re.search("Approve: .*", told)[0] in get("/clusters/lab/plan"))
    team.approve("git -c")
    until("it waits for a window", lambda: state() == ["window"])
    team.policy(is_open=True)
    until("the page shows the apply",
          lambda: re.search("Apply in progress.*done +postgres-.: recreate", get("/clusters/lab/status"), re.S))
    screenshots("apply", "/clusters/lab/status", "Apply in progress", "recreate")
    controller.kill()
    controller.wait()
    team.start(applying)
    until("the next one finishes it", team.is_calm)
    screenshots("history", "/clusters/lab/history", "approved by ada")
    until("it proves a backup", lambda: "the latest backup passed the restore test" in team.log())

    team.edit("stats: 7000", "stats: 7001")
    until("the next plan needs another approval", lambda: state() == ["approval"])
    team.approve("mkdir -p clusters")
    until("a signed file approves it", team.is_calm)

    team.start(applying.replace("9817", "9818") + " --state ~/second")
    until("a second one only looks",
          lambda: "is the elected one" in get("/clusters/lab/status", place=PLACE[:-1] + "8"))
    team.type("mv ~/origin ~/away")
    until("it goes on without its repository", lambda: "could not be fetched" in get("/") and team.is_calm())
    team.type("mv ~/away ~/origin")
    return applying


def troubles(team, applying, minutes):
    """One after the other. After each, the controllers have to bring the cluster back."""
    def for_a_while(start, end, number):
        # A leader that fails may take rows with it, which is no fault of the controller.
        if f"postgres-{number} is the leader" in get("/"):
            number = number % 3 + 1
        print(time.strftime("%T"), start, f"node-{number};",
              re.findall(r"postgres-. is the leader", get("/")), flush=True)
        team.fault(start, f"node-{number}")
        time.sleep(45)
        team.fault(end, f"node-{number}")

    def death(_):
        team.other_image()
        until("the edit is approved", lambda: team.approve("git -c"))
        until("an apply begins", lambda: "applying" in state() + state(PLACE[:-1] + "8"))
        time.sleep(8)
        for process in team.running:
            process.kill()
            process.wait()
        team.start(applying)
        team.start(applying.replace("9817", "9818") + " --state ~/second")

    def by_hand(_):
        team.other_image()
        print(team.type("matriarch apply clusters --yes", check=False).splitlines()[-1])

    kinds = {
        "a member stops": lambda n: team.server(n, "docker stop $(docker ps -qf name=postgres)"),
        "a setting is edited": lambda _: team.edit(r"max_connections: \d+", lambda old: f"max_connections: {int(old[0][17:]) + 1}"),
        "a server loses its power": lambda n: for_a_while("kill", "start", n),
        "a person applies": by_hand,
        "etcd stops": lambda n: team.server(n, "docker stop $(docker ps -qf name=etcd)"),
        "both controllers die in an apply": death,
        "a server is cut off": lambda n: for_a_while("partition", "heal", n),
        "a person hands the lead over": lambda _: team.type("matriarch switchover clusters --yes", check=False),
        "a file is edited on a server": lambda n: team.server(n, "echo \\# >> /opt/lab/haproxy/haproxy.cfg; echo x: >> /opt/lab/compose.yaml"),
        "an sshd hangs": lambda n: for_a_while("hang-ssh", "unhang-ssh", n),
    }
    hosts = "172.30.0.11,172.30.0.12,172.30.0.13"
    writer = subprocess.Popen([LAB / "writer.py", "--host", hosts, "--port", "5000", "--verify", "172.30.0.11:5000"],
                              env=team.environment, stdout=subprocess.PIPE, text=True)
    end, count = time.monotonic() + minutes * 60, 0
    try:
        for count, (name, trouble) in enumerate(itertools.cycle(kinds.items())):
            if time.monotonic() > end:
                break
            trouble(count % 3 + 1)
            time.sleep(15)
            until(f"well again: {name}", lambda: team.is_calm() or team.approve("git -c") and time.sleep(12), 420)
    finally:
        writer.terminate()
        report = json.loads(writer.communicate()[0])
        print(f"{count} troubles, {len(team.heard)} messages; the writer: {report}")
    assert report["rows_lost"] == 0


def main(program, manifest, minutes="0"):
    with tempfile.TemporaryDirectory() as folder:
        team = Team(program, manifest, pathlib.Path(folder))
        try:
            applying = page(team)
            if int(minutes):
                troubles(team, applying, int(minutes))
            said = team.log() + json.dumps(team.heard) + get("/clusters/lab/plan") + get("/clusters/lab/history")
            assert not [secret for secret in team.secrets if secret in said], "a secret was shown"
        except BaseException:
            print(team.log()[-12000:], *team.heard[-5:], sep="\n")
            raise
        finally:
            for process in team.running:
                process.kill()
                process.wait()


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("ended"))
    main(*sys.argv[1:]) if len(sys.argv) in (3, 4) else sys.exit(__doc__)
