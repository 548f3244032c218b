#!/usr/bin/python3
"""What packaging/matriarch-docker and the GitHub Action ask of docker. packaging/test-wrapper uses the real docker."""

import itertools
import os
import pathlib
import socket
import subprocess
import tempfile
import unittest

PROJECT = pathlib.Path(__file__).resolve().parents[3]
STAND_INS = {
    "docker": 'if [ "$1" = info ]; then echo "$ENGINE"; [ -n "$ENGINE" ]; else printf "%s\\0" "$@"; exit 3; fi',
    "uname": 'if [ "$1" = -s ]; then echo "$SYSTEM"; else echo laptop; fi',
    "id": "case $1 in -u) echo 501 ;; -g) echo 20 ;; -un) echo ada ;; esac",
    "ssh-add": "grep -qx key",
}


def values(done, option):
    return [value for name, value in itertools.pairwise(done.stdout.split("\0")) if name == option]


class WrapperTests(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.home, self.work = self.root / "a home", self.root / "a project/clusters"
        for folder in (self.home / ".ssh", self.work):
            folder.mkdir(parents=True)
        for name, script in STAND_INS.items():
            (self.root / name).write_text(f"#!/bin/sh\n{script}\n")
            (self.root / name).chmod(0o755)
        self.agent = str(self.root / "agent")
        self.enterContext(socket.socket(socket.AF_UNIX)).bind(self.agent)

    def call(self, *words, program="matriarch-docker", **variables):
        environment = {"PATH": f"{self.root}:{os.defpath}", "HOME": self.home, "SSH_AUTH_SOCK": self.agent,
                       "SYSTEM": "Linux", "ENGINE": "Debian []", **variables}
        return subprocess.run([PROJECT / "packaging" / program, *words], cwd=self.work, env=environment,
                              input="", capture_output=True, text=True, check=False)

    def action(self, **inputs):
        inputs = {"command": "apply", "ssh_key": "key", "image": "image", "known_hosts": "hosts", "ssh_config": "",
                  "manifest": "a b.yaml", "arguments": "", "plan_host": "", **inputs}
        return self.call(program="action/run", GITHUB_ACTION_PATH=PROJECT, RUNNER_TEMP=self.root, PULL_REQUEST="",
                         **{f"INPUT_{name.upper()}": value for name, value in inputs.items()})

    def test_arguments_and_exit_code_are_unchanged(self):
        done = self.call("psql", "", "SELECT * FROM 'a  b'")
        self.assertEqual(done.stdout.split("\0")[-8:-1],
                         ["--pull", "never", "matriarch", "matriarch", "psql", "", "SELECT * FROM 'a  b'"])
        self.assertEqual(done.returncode, 3)
        self.assertNotIn("--tty", done.stdout)

    def test_secrets_are_passed_by_name(self):
        done = self.call(APP_PASSWORD="hidden\nhidden_too=1")
        self.assertIn("APP_PASSWORD", values(done, "--env"))
        self.assertNotIn("PATH", values(done, "--env"))
        self.assertNotIn("hidden", done.stdout)

    def test_each_engine_gets_its_user_and_agent(self):
        passwd = self.home / ".cache/matriarch/passwd"
        for system, engine, user, agent in (("Linux", "Debian []", "501:20", self.agent),
                                            ("Linux", "Debian [name=rootless]", "0:0", self.agent),
                                            ("Darwin", "Docker Desktop []", "0:0", "/run/host-services/ssh-auth.sock")):
            with self.subTest(engine):
                done = self.call(SYSTEM=system, ENGINE=engine)
                self.assertEqual(values(done, "--user"), [user])
                self.assertEqual(passwd.read_text(), f"ada:x:{user}::{self.home}:/bin/sh\n")
                self.assertEqual(values(done, "--volume"), [
                    f"{passwd}:/etc/passwd:ro", f"{self.work}:{self.work}",
                    f"{self.home}/.ssh:{self.home}/.ssh:ro", f"{agent}:/run/ssh-agent.sock"])

    def test_the_work_tree_is_shared_and_missing_paths_are_not(self):
        (self.work.parent / ".git").mkdir()
        (self.home / ".ssh").rmdir()
        done = self.call(SSH_AUTH_SOCK=self.root / "gone")
        self.assertEqual(values(done, "--volume")[1:], [f"{self.work.parent}:{self.work.parent}"])
        self.assertEqual(values(done, "--workdir"), [str(self.work)])

    def test_a_linked_work_tree_gets_its_repository(self):
        """Without the repository, `init` could write secrets into a tracked file."""
        main = self.root / "main"
        git = ["git", "-c", "user.name=a", "-c", "user.email=a@example.com", "-C", main]
        main.mkdir()
        for words in (["init"], ["commit", "--allow-empty", "-m", "a"], ["worktree", "add", self.work]):
            subprocess.run([*git, *words], check=True, capture_output=True)
        self.assertEqual(values(self.call(), "--volume")[1:3], [f"{self.work}:{self.work}", f"{main}/.git:{main}/.git:ro"])

    def test_a_stopped_engine_is_explained(self):
        done = self.call(ENGINE="")
        self.assertEqual((done.returncode, done.stderr), (
            1, 'matriarch: docker is not available. Install and start it, and check that "docker info" succeeds.\n'))

    def test_the_action_splits_its_arguments_and_expands_nothing(self):
        done = self.action(arguments="--plan\n/* $HOME\n")
        self.assertEqual(done.stdout.split("\0")[-9:-1],
                         ["image", "matriarch", "apply", "a b.yaml", "--plan", "/*", "$HOME", "--yes"])

    def test_the_action_refuses_wrong_inputs(self):
        empty = "is empty. Set it, and check that the job can read its secret or variable."
        for name, value, message in (
            ("command", "destroy", "is 'destroy'. Set it to plan, apply or renew."),
            ("ssh-key", "", empty), ("image", "", empty), ("known-hosts", "", empty),
            ("ssh-key", "text", "could not be loaded. Set it to a private SSH key without a passphrase."),
            ("plan-host", "host.invalid",
             "works only with the command plan, and without arguments, known-hosts and ssh-config."),
        ):
            with self.subTest(name):
                done = self.action(**{name.replace("-", "_"): value})
                self.assertEqual((done.returncode, done.stdout, done.stderr),
                                 (1, "", f"::error::The input {name} {message}\n"))


if __name__ == "__main__":
    unittest.main()
