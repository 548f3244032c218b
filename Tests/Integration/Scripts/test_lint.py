#!/usr/bin/python3
"""`scripts/lint-scripts` in a small repository of its own, with the real linters."""

import pathlib
import shutil
import subprocess
import tempfile
import unittest

PROJECT = pathlib.Path(__file__).resolve().parents[3]
BAD_SHELL = "#!/bin/sh\nrm $1\n"


class LintTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        self.write("old", BAD_SHELL)
        self.write(".gitignore", ".build\n")
        self.write("scripts/lint-exempt.txt", "old\n")
        shutil.copy(PROJECT / "scripts/lint-scripts", self.root / "scripts")
        (self.root / ".build").symlink_to(PROJECT / ".build")
        self.git("init", "-q")
        self.commit()

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words],
                       cwd=self.root, check=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-q", "--no-gpg-sign", "-m", "Change")

    def write(self, path, text):
        (self.root / path).parent.mkdir(exist_ok=True)
        (self.root / path).write_text(text)

    def lint(self):
        done = subprocess.run([self.root / "scripts/lint-scripts"], capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    def test_exempt_files_are_skipped_and_tests_need_no_annotations(self):
        self.write("Tests/new.py", "def untyped(value):\n    return value\n")
        self.assertEqual(self.lint(), (0, ""))

    def test_each_linter_fails_a_new_file(self):
        for path, text, finding in (("new", BAD_SHELL, "SC2086"), ("Tests/new.py", "import os\n", "F401"),
                                    ("Sources/new.py", "def untyped(value):\n    return value\n", "no-untyped-def")):
            with self.subTest(path):
                self.write(path, text)
                status, output = self.lint()
                (self.root / path).unlink()
                self.assertEqual(status, 1)
                self.assertIn(finding, output)

    def test_the_list_of_exemptions_only_shrinks(self):
        self.write("new", BAD_SHELL)
        self.write("scripts/lint-exempt.txt", "old\nnew\n")
        (self.root / "old").unlink()
        self.assertEqual(self.lint(), (1, (
            "scripts/lint-exempt.txt: new was added, but the list may only shrink. Fix the file instead.\n"
            "scripts/lint-exempt.txt: old does not exist. Remove its line.\n")))

    def test_an_exemption_follows_a_move_but_not_a_copy(self):
        for before, after in (("old", "moved"), ("moved", "again")):
            self.git("mv", before, after)
            self.write("scripts/lint-exempt.txt", f"{after}\n")
            self.assertEqual(self.lint(), (0, ""))
            self.commit()
            self.assertEqual(self.lint(), (0, ""))
        self.write("old", BAD_SHELL)
        self.write("scripts/lint-exempt.txt", "again\nold\n")
        self.commit()
        self.assertEqual(self.lint(), (
            1, "scripts/lint-exempt.txt: old was added, but the list may only shrink. Fix the file instead.\n"))


if __name__ == "__main__":
    unittest.main()
