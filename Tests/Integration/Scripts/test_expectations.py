#!/usr/bin/python3
"""Which answers fall short of a case."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

STAGED = pathlib.Path(__file__).resolve().parents[2] / "Staged"
sys.path.append(str(STAGED))
from expectations import accepts_crash, faults  # noqa: E402

# Stands in for the program: it answers, and then dies by the signal or exits with the status that it is given.
PROGRAM = """#!/bin/sh
echo answer
case $1 in
    wait) trap 'echo stopped; exit 0' TERM; touch waiting; while sleep 0.1; do :; done ;;
    [A-Z]*) ulimit -c 0; kill -s "$1" $$ ;;
    *) exit "$1" ;;
esac
"""


class Faults(unittest.TestCase):
    def test_what_is_as_expected_has_none(self):
        part = {"has": ["^shop", "HEALTHY"], "lacks": "down", "exit": 0, "check": "len(out) < 20"}
        self.assertEqual(faults(part, "shop is healthy", 0), [])

    def test_each_difference_is_named(self):
        part = {"has": "healthy", "lacks": ["is down"], "exit": 0, "check": "'node' in out"}
        found = ["lacks /healthy/", "has 'is down'", "not: 'node' in out", "ends with 1, not 0"]
        self.assertEqual(faults(part, "shop is down", 1), found)

    def test_patterns_see_each_line(self):
        self.assertEqual(
            faults({"lacks": "^ *- etcd"}, "No changes\n  - etcd-1", 0), ["has '- etcd'"]
        )

    def test_only_a_positive_expectation_excludes_a_crash(self):
        for part in ({}, {"lacks": "down"}, {"check": "'a' not in out"}, {"check": "code not in (134, 139)"},
                     {"has": "error"}):
            self.assertTrue(accepts_crash(part), part)
        for part in ({"has": "healthy"}, {"exit": 1}, {"check": "re.findall('up', out)[0]"}):
            self.assertFalse(accepts_crash(part), part)


@unittest.skipIf(os.geteuid(), "staged servers need root")
class Runner(unittest.TestCase):
    def verdict(self, command, **expectations):
        """The runner's exit status for a case with one part, and its line about that part."""
        with tempfile.TemporaryDirectory() as directory:
            program = pathlib.Path(directory, "program")
            program.write_text(PROGRAM)
            program.chmod(0o755)
            part = {"right": "It answers.", "run": command, **expectations}
            pathlib.Path(directory, "one.yaml").write_text(json.dumps(part))
            done = subprocess.run([STAGED / "run", "--cases", directory, "one"], text=True, capture_output=True,
                                  env={**os.environ, "MATRIARCH": str(program)}, check=False)
        return done.returncode, done.stdout.partition("right: It answers.\n")[2].partition("\n")[0]

    def test_a_death_by_a_signal_fails_the_part_although_the_output_is_right(self):
        for name, command in (("ILL", "matriarch ILL"), ("SEGV", "sh -c 'matriarch SEGV; true'"),
                              ("KILL", "sh -c 'matriarch KILL 2>&1 | tr -d \"[:space:]\"'")):
            self.assertEqual(self.verdict(command, has="answer"),
                             (1, f"falls short: SIG{name} ended 'matriarch {name}'"))

    def test_an_exit_status_is_passed_on(self):
        self.assertEqual(self.verdict("matriarch 3", has="answer", exit=3), (0, "holds"))

    def test_a_signal_reaches_the_program(self):
        command = "sh -c 'matriarch wait & until [ -e waiting ]; do sleep 0.1; done; kill $!; wait $!'"
        self.assertEqual(self.verdict(command, has="stopped", exit=0), (0, "holds"))

    def test_a_part_that_accepts_a_crash_is_refused(self):
        self.assertEqual(self.verdict("matriarch 0", lacks="down"),
                         (1, "falls short: a crash would meet its expectations: add `has` or `exit`"))


if __name__ == "__main__":
    unittest.main()
