#!/usr/bin/python3
"""`scripts/drills` in a small repository of its own, whose parts only record that they ran."""

import contextlib
import json
import os
import pathlib
import re
import runpy
import shutil
import subprocess
import tempfile
import unittest
from unittest import mock

PROJECT = pathlib.Path(__file__).resolve().parents[3]
PARTS = """
import os, runpy
Part = runpy.run_path(os.environ["REAL_PARTS"])["Part"]
def all_parts():
    return [Part(name, ["make", name], minutes, name == "final")
            for name, minutes in (("one-1", 5), ("one-2", 5), ("long", 20), ("final", 5))]
"""
MAKEFILE = """
lab-empty:
test-build one-1 one-2 long final:
\t@echo $@$(filter optimized,$(TEST_BUILD)) >> .build/ran
\t@test ! -e .build/fail-$@
"""


class DrillsTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        self.write(".gitignore", ".build\n")
        self.write("Makefile", MAKEFILE)
        self.write("scripts/drill_parts.py", PARTS)
        self.write("Tests/Lab/lab", "#!/bin/sh\n").chmod(0o755)
        self.write("scripts/with-lab", "#!/bin/sh\n").chmod(0o755)
        shutil.copy(PROJECT / "scripts/drills", self.root / "scripts")
        self.git("init", "-q")
        self.commit()

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)
        return self.root / path

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words],
                       cwd=self.root, check=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-q", "--no-gpg-sign", "-m", "Change")

    def drills(self, *arguments):
        """The exit status, and the parts that ran after the build."""
        ran = self.write(".build/ran", "")
        outcome = subprocess.run([self.root / "scripts/drills", *arguments], capture_output=True, text=True, check=False,
                                 env={"PATH": os.environ["PATH"], "REAL_PARTS": PROJECT / "scripts/drill_parts.py"})
        self.output = outcome.stdout
        return outcome.returncode, ran.read_text().split()[1:]

    def test_a_failed_part_stops_no_other_and_is_first_after_the_next_commit(self):
        failure = self.write(".build/fail-one-2", "")
        self.assertEqual(self.drills(), (1, ["one-1", "one-2", "long"]))
        self.assertIn("make drills PARTS='one-2'", self.output)
        self.assertEqual(self.drills(), (1, ["one-1", "one-2", "long"]))
        failure.unlink()
        self.write("fix", "")
        self.commit()
        self.assertEqual(self.drills(), (0, ["one-2", "one-1", "long"]))

    def test_a_part_that_does_not_fit_waits_for_a_larger_budget(self):
        self.assertEqual(self.drills("--minutes", "1"), (1, []))
        self.assertEqual(self.drills("--minutes", "10"), (0, ["one-1", "one-2"]))
        self.assertEqual(self.drills("--minutes", "30"), (0, ["long", "one-1", "one-2"]))

    def test_the_duration_of_the_last_pass_replaces_the_estimate(self):
        self.write(".build/drills/results.json", json.dumps({"one-1": {"last_pass_seconds": 900}}))
        self.assertEqual(self.drills("--minutes", "10"), (0, ["one-2"]))

    def test_the_first_run_visits_each_suite_before_it_returns_to_one(self):
        self.write("scripts/drill_parts.py", PARTS.replace('name == "final")', 'name == "final", position=name == "one-2")'))
        self.assertEqual(self.drills(), (0, ["one-1", "long", "one-2"]))

    def test_a_commit_discards_no_result(self):
        self.drills("one-1")
        self.write("new", "")
        self.drills("long")
        self.commit()
        self.drills("--list")
        self.assertRegex(self.output, r"one-1 +drill +passed +0:\d\d  (\w{8})  \d+ min ago\n"
                                      r"one-2 +drill +not run\nlong +drill +passed +0:\d\d  \1\+changes ")
        self.assertEqual(self.drills(), (0, ["one-2", "one-1", "long"]))

    def test_the_table_that_mutate_rewrites_is_not_a_change_of_the_code(self):
        self.write("Tests/Simulation/mutants.md", "rewritten")
        self.assertEqual(self.drills()[0], 0)
        self.assertNotIn("+changes", self.output)

    def test_a_named_part_always_runs_and_an_unknown_name_runs_nothing(self):
        self.assertEqual(self.drills("--minutes", "1", "one"), (0, ["one-1", "one-2"]))
        self.assertEqual(self.drills("one", "two"), (64, []))

    def test_the_release_selection_uses_the_optimized_build(self):
        self.assertEqual(self.drills("--release"), (0, ["finaloptimized"]))

    def test_a_failed_build_changes_no_result(self):
        self.write(".build/fail-test-build", "")
        self.assertEqual(self.drills(), (1, []))
        self.assertFalse((self.root / ".build/drills/results.json").exists())


class PartsTests(unittest.TestCase):
    """The real list of parts, against the sources of the lab's suites."""

    def setUp(self):
        self.module = runpy.run_path(str(PROJECT / "scripts/drill_parts.py"))
        with contextlib.chdir(PROJECT), mock.patch.dict(os.environ, MINIO="/bin/minio"):
            self.parts = self.module["all_parts"]()
        self.tests = []
        for path in (PROJECT / "Tests/Drills").glob("*.swift"):
            text = path.read_text()
            for function in re.findall(r"(?s)@Test\b.*?func (\w+)\(", text):
                suite = re.search(r"(?:struct |extension LabTests\.)(\w+Tests)\b", text)[1]
                self.tests.append(f"LabTests.{suite}/{function}()")

    def selects(self, part, test):
        options = dict(word.split("=", 1) for word in part.command[2:])
        return re.search("LabTests." + options["SUITE"], test) and not re.search(options.get("SKIP", "^$"), test)

    def test_the_parts_run_each_shard_of_each_test_once(self):
        parts = [part for part in self.parts if "MATRIARCH_FAULTS" in part.variables]
        self.assertGreater(len(self.tests), 100)
        for test in self.tests:
            shards = [part.variables["MATRIARCH_SHARD"] for part in parts if self.selects(part, test)]
            count = 0 if "MainJobTests" in test else max(1, len(shards))
            self.assertEqual(shards, [f"{number + 1}/{count}" for number in range(count)], test)
        for part in parts:
            self.assertTrue(any(self.selects(part, test) for test in self.tests), part.name)

    def test_the_parts_of_a_suite_are_numbered_across_its_selections(self):
        self.assertEqual([part.position for part in self.parts if part.is_named("FaultTests")], list(range(6)))

    def test_each_named_test_exists(self):
        for suite, selections in self.module["SUITES"].items():
            for name in " ".join(tests.names for tests in selections).split():
                self.assertIn(f"LabTests.{suite}/{name}()", self.tests)

    def test_variants_have_their_variables(self):
        variables = {part.name: part.variables for part in self.parts}
        self.assertEqual(len(variables), len(self.parts))
        self.assertEqual(variables["minio-BackupTests-rest"]["MATRIARCH_LAB_MINIO"], "/bin/minio")
        self.assertEqual(variables["newest-MainJobTests"]["MATRIARCH_LAB_AGE"], "newest")


if __name__ == "__main__":
    unittest.main()
