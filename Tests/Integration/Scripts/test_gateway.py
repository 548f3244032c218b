#!/usr/bin/python3
"""The gateways of examples/supabase: who gets where, by the files' own routes and their own Lua.

Envoy and Kong themselves are not here. What they would do with a route is played, as far as the files use it.
"""

import base64
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import unittest.mock

import yaml

from timeouts import FACTOR

ROOT = pathlib.Path(__file__).parents[3]
ENVOY = ROOT / "examples/supabase/envoy/envoy.yaml"
PAGE = ROOT / "docs/setup/supabase.md"
KEYS = {
    "SUPABASE_ANON_KEY": "jwt.anon", "SUPABASE_SERVICE_KEY": "jwt.service",
    "SUPABASE_PUBLISHABLE_KEY": "sb_publishable_1", "SUPABASE_SECRET_KEY": "sb_secret_1",
    "DASHBOARD_USERNAME": "ada", "DASHBOARD_PASSWORD": "it's $HOME \\ \"open\"",
}
LOGIN = "Basic " + base64.b64encode(
    f"ada:{KEYS['DASHBOARD_PASSWORD']}".encode()).decode()

# What both programs give to a script, and what became of the request afterwards.
LUA = r"""
local kind, file, method, path = unpack(arg)
local headers = { [":path"] = path, [":method"] = method }
for index = 5, #arg, 2 do headers[arg[index]] = arg[index + 1] end
local function finish(status)
  for name, value in pairs(headers) do print(name .. "=" .. value) end
  print("status=" .. (status or ""))
  os.exit(0)
end
local function base64(text)
  local file = io.popen("printf %s '" .. text:gsub("'", "'\\''") .. "' | base64 -w 0")
  return file:read("*a")
end
if kind == "envoy" then
  local access = os.getenv("ACCESS")
  dofile(file)
  envoy_on_request({
    headers = function() return {
      get = function(_, name) return headers[name] end,
      replace = function(_, name, value) headers[name] = value end,
      remove = function(_, name) headers[name] = nil end,
    } end,
    metadata = function() return { get = function() return access ~= "" and access or nil end } end,
    base64Escape = function(_, text) return base64(text) end,
    respond = function(_, answer) finish(answer[":status"]) end,
  })
else
  local bare, query = path:match("([^?]*)%??(.*)")
  ngx = { encode_base64 = base64 }
  kong = {
    request = {
      get_path = function() return bare end,
      get_raw_query = function() return query end,
      get_method = function() return method end,
      get_header = function(name) return headers[name] end,
      get_query_arg = function(name) return ("&" .. query):match("&" .. name .. "=([^&]*)") end,
    },
    service = { request = {
      set_header = function(name, value) headers[name] = value end,
      clear_header = function(name) headers[name] = nil end,
    } },
    response = { exit = finish },
  }
  dofile(file)
end
finish()
"""


def run_lua(kind, code, method, path, headers, **environment):
    """The headers after it, with the status of an answer that it gave by itself."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in (("program.lua", LUA), ("code.lua", code)):
            pathlib.Path(folder, name).write_text(text, encoding="utf-8")
        words = [word for pair in headers.items() for word in pair]
        output = subprocess.run(
            ["luajit", f"{folder}/program.lua", kind, f"{folder}/code.lua", method, path, *words],
            env={**os.environ, **KEYS, **environment}, check=True, stdout=subprocess.PIPE,
            text=True, timeout=60 * FACTOR).stdout
    return dict(line.split("=", 1) for line in output.splitlines())


class Envoy:
    def __init__(self):
        listener = yaml.safe_load(ENVOY.read_text(encoding="utf-8"))["static_resources"]["listeners"][0]
        manager = listener["filter_chains"][0]["filters"][0]["typed_config"]
        self.routes = manager["route_config"]["virtual_hosts"][0]["routes"]
        self.code = next(one["typed_config"]["default_source_code"]["inline_string"]
                         for one in manager["http_filters"] if one["name"].endswith("lua"))

    @staticmethod
    def matches(match, path):
        if "safe_regex" in match:
            return re.fullmatch(match["safe_regex"]["regex"], path)
        return path == match["path"] if "path" in match else path.startswith(match["prefix"])

    def ask(self, method, path, headers):
        bare = path.split("?")[0]
        route = next(one for one in self.routes if self.matches(one["match"], bare))
        if "direct_response" in route:
            return route["direct_response"]["status"], bare, {}
        access = route.get("metadata", {}).get("filter_metadata", {})
        after = run_lua("envoy", self.code, method, path, headers,
                        ACCESS=access.get("envoy.filters.http.lua", {}).get("access", ""))
        if after["status"]:
            return int(after["status"]), bare, {}
        target = route["route"]
        if "regex_rewrite" in target:
            rewrite = target["regex_rewrite"]
            bare = re.sub(rewrite["pattern"]["regex"], rewrite["substitution"], bare)
        elif "prefix_rewrite" in target:
            matched = route["match"].get("prefix") or route["match"]["path"]
            bare = target["prefix_rewrite"] + bare[len(matched):]
        return target["cluster"], bare, after


class Kong:
    """Its file is what the command of the manual's page makes of it."""

    def __init__(self):
        page = PAGE.read_text(encoding="utf-8")
        block = re.search(r"\n    supabase:\n      gateway:\n        image: kong/.*?\n\n", page, re.S)
        command = yaml.safe_load(block.group())["supabase"]["gateway"]["command"][0]
        with tempfile.TemporaryDirectory() as folder:
            command = command.replace("/kong/", f"{ROOT}/examples/supabase/kong/")
            command = command.replace("/tmp/kong.yml", f"{folder}/kong.yml")
            subprocess.run(["sh", "-c", command.split("exec ")[0]], env={**os.environ, **KEYS},
                           check=True, timeout=60 * FACTOR)
            made = yaml.safe_load(pathlib.Path(folder, "kong.yml").read_text(encoding="utf-8"))
        self.code = made["plugins"][0]["config"]["access"][0]
        self.services = made["services"]

    def ask(self, method, path, headers):
        after = run_lua("kong", self.code, method, path, headers)
        bare = path.split("?")[0]
        if after["status"]:
            return int(after["status"]), bare, {}
        places = [(route_path, service) for service in self.services
                  for route in service["routes"] for route_path in route["paths"]
                  if bare.startswith(route_path)]
        start, service = max(places, key=lambda place: len(place[0]))
        host, target = service["url"].removeprefix("http://").split("/", 1)
        return host.split(":")[0], "/" + target + bare[len(start):], after


class GatewayTests(unittest.TestCase):
    def check(self, path, headers, target, authorization=None, at=None, method="GET"):
        for gateway in (Envoy(), Kong()):
            with self.subTest(path=path, headers=headers, gateway=type(gateway).__name__):
                seen, place, after = gateway.ask(method, path, headers)
                self.assertEqual(str(seen).replace("realtime-dev.supabase-realtime", "realtime"),
                                 str(target))
                self.assertEqual(after.get("authorization"), authorization)
                if at:
                    self.assertEqual(place, at)

    def test_who_has_a_key_reaches_the_api(self):
        anon, admin = {"apikey": "jwt.anon"}, {"apikey": "jwt.service"}
        for path, target, at in (
                ("/auth/v1/signup", "auth", "/signup"), ("/rest/v1/orders?id=eq.1", "rest", "/orders"),
                ("/realtime/v1/websocket?vsn=1", "realtime", "/socket/websocket"),
                ("/realtime/v1/api/broadcast", "realtime", "/api/broadcast")):
            self.check(path, {}, 401)
            self.check(path, {"apikey": "jwt.other"}, 401)
            self.check(path, anon, target, "Bearer jwt.anon", at)
        self.check("/rest/v1/", anon, 403)
        self.check("/rest/v1/", admin, "rest", "Bearer jwt.service", "/")

    def test_a_write_without_a_filter_is_refused(self):
        anon = {"apikey": "jwt.anon"}
        for method in ("DELETE", "PATCH"):
            for query in ("", "?", "?select=*", "?id", "?id=", "?order=id&limit=1", "?%73elect=id", "?columns=a&apikey=x",
                          "?select=*,items(*)&items.id=eq.1", "?items.or=(id.eq.1)"):
                self.check("/rest/v1/orders" + query, anon, 400, method=method)
            for query in ("?id=eq.1", "?select=*&or=(a.eq.1,b.eq.2)", "?not.and=(a.eq.1)", "?data-%3E%3Ea=eq.b=c", "?%22a.b%22=eq.1"):
                self.check("/rest/v1/orders" + query, anon, "rest", "Bearer jwt.anon", method=method)
        self.check("/storage/v1/object/a", anon, "storage", "Bearer jwt.anon", method="DELETE")
        with unittest.mock.patch.dict(KEYS, ALLOW_UNFILTERED_WRITES="true"):
            self.check("/rest/v1/orders", anon, "rest", "Bearer jwt.anon", method="DELETE")

    def test_new_keys_become_the_tokens_that_the_services_know(self):
        self.check("/rest/v1/orders", {"apikey": "sb_publishable_1"}, "rest", "Bearer jwt.anon")
        self.check("/rest/v1/orders",
                   {"apikey": "sb_secret_1", "authorization": "Bearer sb_secret_1"}, "rest",
                   "Bearer jwt.service")
        self.check("/functions/v1/hello", {"apikey": "sb_publishable_1"}, "functions",
                   "Bearer jwt.anon", "/hello")
        # Browsers cannot send headers with a WebSocket.
        self.check("/realtime/v1/websocket?apikey=sb_publishable_1", {}, "realtime",
                   "Bearer jwt.anon")

    def test_the_token_of_a_person_stays(self):
        own = {"apikey": "jwt.anon", "authorization": "Bearer jwt.ada"}
        self.check("/rest/v1/orders", own, "rest", "Bearer jwt.ada")

    def test_links_in_mails_links_to_files_and_webhooks_need_no_key(self):
        for path, target, at in (
                ("/auth/v1/verify?token=1", "auth", "/verify"),
                ("/auth/v1/.well-known/jwks.json", "auth", "/.well-known/jwks.json"),
                ("/.well-known/oauth-authorization-server/auth/v1", "auth",
                 "/.well-known/oauth-authorization-server"),
                ("/storage/v1/object/sign/a/b?token=1", "storage", "/object/sign/a/b"),
                ("/functions/v1/hook", "functions", "/hook")):
            self.check(path, {}, target, None, at)

    def test_the_dashboard_asks_for_a_login(self):
        self.check("/project/default", {}, 401, method="OPTIONS")
        self.check("/project/default", {}, 401)
        self.check("/.well-known/project", {}, 401)
        self.check("/project/default", {"authorization": "Basic YWRhOng="}, 401)
        self.check("/project/default", {"authorization": LOGIN}, "studio", None, "/project/default")

    def test_what_nobody_needs_from_outside_is_closed(self):
        for path in ("/mcp", "/api/mcp", "/realtime/v1/api/tenants/realtime-dev"):
            self.check(path, {"apikey": "jwt.service", "authorization": LOGIN}, 403)


if __name__ == "__main__":
    unittest.main()
