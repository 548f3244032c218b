"""A real Chromium, driven over a pipe by its DevTools protocol."""

import base64
import collections
import json
import os
import shutil
import subprocess
import tempfile

Sight = collections.namedtuple("Sight", "png text width requests")


class Browser:
    def __enter__(self):
        program = shutil.which("chromium-headless-shell") or shutil.which("chromium")
        assert program, "no Chromium is here; scripts/deps --tests installs it on Debian"
        self.profile = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.process = subprocess.Popen(
            ["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1', "sh", program, "--headless", "--no-sandbox",
             "--disable-gpu", "--hide-scrollbars", "--no-proxy-server", "--disable-background-networking",
             "--remote-debugging-pipe", f"--user-data-dir={self.profile.name}"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.unread, self.count, self.events, self.session = b"", 0, [], {}
        return self

    def __exit__(self, *_):
        self.process.stdin.close()
        self.process.terminate()
        self.process.wait()
        self.profile.cleanup()

    def read(self):
        while b"\0" not in self.unread:
            more = os.read(self.process.stdout.fileno(), 1 << 20)
            assert more, "the browser has ended"
            self.unread += more
        message, self.unread = self.unread.split(b"\0", 1)
        self.events.append(json.loads(message))
        return self.events[-1]

    def ask(self, method, **params):
        self.count += 1
        self.process.stdin.write(json.dumps({"id": self.count, "method": method, "params": params, **self.session}).encode() + b"\0")
        while (answer := self.read()).get("id") != self.count:
            pass
        assert "result" in answer, answer
        return answer["result"]

    def see(self, address, width):
        """The whole page in a window of this width: its picture, its text, the width it needs, and what it asked for."""
        target = self.ask("Target.createTarget", url="about:blank")["targetId"]
        self.session = {"sessionId": self.ask("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]}
        self.ask("Page.enable")
        self.ask("Network.enable")
        self.ask("Emulation.setDeviceMetricsOverride", width=width, height=200, deviceScaleFactor=1, mobile=width < 500)
        self.events = []
        self.ask("Page.navigate", url=address)
        while not any(event.get("method") == "Page.loadEventFired" for event in self.events):
            self.read()
        text, needed, height = self.ask("Runtime.evaluate", returnByValue=True, expression="""
            [document.body.innerText, document.documentElement.scrollWidth, document.documentElement.scrollHeight]
            """)["result"]["value"]
        whole = {"x": 0, "y": 0, "width": needed, "height": height, "scale": 1}
        png = base64.b64decode(self.ask("Page.captureScreenshot", captureBeyondViewport=True, clip=whole)["data"])
        requests = [event["params"]["request"]["url"] for event in self.events
                    if event.get("method") == "Network.requestWillBeSent"]
        self.session = {}
        self.ask("Target.closeTarget", targetId=target)
        return Sight(png, text, needed, requests)
