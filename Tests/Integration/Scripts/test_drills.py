#!/usr/bin/python3
"""`scripts/drills` in a small repository of its own, whose parts only record that they ran."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

PROJECT = pathlib.Path(__file__).resolve().parents[3]
MAKEFILE = """
check fuzz-short lab-test test-optimised mutate package-test:
\t@echo $@ $(SUITE) $(MATRIARCH_LAB_AGE) $(MATRIARCH_LAB_MINIO) >> .build/ran
\t@test ! -e .build/fail-$@
"""


class DrillsTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        self.write(".gitignore", ".build\n")
        self.write("Makefile", MAKEFILE)
        self.write("Tests/Drills/One.swift", "@Suite(.serialized) struct OneTests {}\nstruct Helper {}\n")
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

    def drills(self, *arguments, **variables):
        """The exit status, and the parts that ran."""
        ran = self.write(".build/ran", "")
        outcome = subprocess.run([self.root / "scripts/drills", *arguments], capture_output=True, check=False,
                                 env={"PATH": os.environ["PATH"], **variables})
        return outcome.returncode, ran.read_text().splitlines()

    def test_a_failed_part_stops_no_other_and_is_the_only_one_repeated(self):
        failure = self.write(".build/fail-fuzz-short", "")
        status, ran = self.drills()
        self.assertEqual((status, ran[:3], ran[-1]), (1, ["check", "fuzz-short", "lab-test OneTests"], "package-test"))
        self.assertIn("lab-test UpgradeTests newest", ran)
        failure.unlink()
        self.assertEqual(self.drills(), (0, ["fuzz-short"]))
        self.assertEqual(self.drills(), (0, []))

    def test_results_count_only_for_the_commit_that_was_tested(self):
        _, everything = self.drills()
        self.write("new", "")
        self.assertEqual(self.drills(), (0, everything))
        self.assertEqual(self.drills(), (0, everything))
        self.commit()
        self.assertEqual(self.drills(), (0, everything))

    def test_the_table_that_mutate_rewrites_is_not_a_change_of_the_code(self):
        self.write("Tests/Simulation/mutants.md", "")
        self.write("Makefile", MAKEFILE + "\t@test $@ != mutate || echo rewritten >> Tests/Simulation/mutants.md\n")
        self.commit()
        self.assertEqual(self.drills()[0], 0)
        self.assertEqual(self.drills(), (0, []))

    def test_a_named_part_always_runs_and_an_unknown_name_runs_nothing(self):
        self.drills()
        self.assertEqual(self.drills("OneTests"), (0, ["lab-test OneTests"]))
        self.assertEqual(self.drills("OneTests", "TwoTests"), (64, []))

    def test_the_parts_on_minio_run_once_it_is_installed(self):
        self.drills()
        self.assertEqual(self.drills(MINIO="/bin/minio"),
                         (0, ["lab-test BackupTests /bin/minio", "lab-test EveryFeatureTests /bin/minio"]))


if __name__ == "__main__":
    unittest.main()
