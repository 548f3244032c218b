#!/usr/bin/python3
"""The oldest Swift compiler: every file names the same version, and an older compiler is refused in one line.

README once promised a compiler that could not build the program.
"""

import pathlib
import re
import subprocess
import tempfile
import unittest

from timeouts import FACTOR

ROOT = pathlib.Path(__file__).resolve().parents[3]
OLDEST = (ROOT / ".swift-version").read_text().strip()
TARGETS_WITHOUT_SWIFT = {"help", "clean", "lab-up", "lab-empty", "lab-down", "lab-status"}


def read(path):
    return (ROOT / path).read_text()


def refusal(reason):
    return f"deps: Matriarch needs Swift {OLDEST} or later, but {reason}. Install it from https://www.swift.org/install/\n"


class Toolchain(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.programs = pathlib.Path(folder.name)

    def fake(self, name, script):
        (self.programs / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.programs / name).chmod(0o755)

    def call(self, *command, **variables):
        outcome = subprocess.run(command, cwd=ROOT, env={"PATH": f"{self.programs}:/usr/bin:/bin", **variables},
                                 stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                 text=True, timeout=60 * FACTOR, check=False)
        return outcome.returncode, outcome.stdout

    def check(self, version):
        self.fake("swift", f"echo 'Swift version {version} (swift-RELEASE)'; echo 'Target: x86_64-unknown-linux-gnu'")
        return self.call("scripts/deps", "--swift")

    def test_the_package_requires_the_oldest_version(self):
        self.assertEqual(read("Package.swift").splitlines()[0], f"// swift-tools-version: {OLDEST}")

    def test_the_pages_name_the_oldest_version(self):
        for page in ("README.md", "CONTRIBUTING.md", "docs/start/install.md", "docs/reference/compatibility.md"):
            with self.subTest(page):
                self.assertEqual(set(re.findall(r"Swift (\d[\d.]*\d)\S* or later", read(page))), {OLDEST})

    def test_a_release_is_built_with_the_oldest_version_and_with_warnings_as_errors(self):
        self.fake("docker", 'echo "$@"')
        self.assertIn(f"--env MATRIARCH_WARNINGS_AS_ERRORS swift:{OLDEST}-bookworm ", self.call("packaging/in-debian", "true")[1])
        self.assertIn('\nenv: { MATRIARCH_WARNINGS_AS_ERRORS: "1" }\n', read(".github/workflows/release.yml"))

    def test_every_build_in_ci_has_warnings_as_errors(self):
        self.check(OLDEST)
        self.fake("make", 'echo "$MATRIARCH_WARNINGS_AS_ERRORS"')
        status, text = self.call(".ci/run")
        self.assertEqual((status, set(text.splitlines())), (0, {"1"}))
        self.assertIn('"MATRIARCH_WARNINGS_AS_ERRORS"', read("Package.swift"))

    def test_an_older_compiler_gets_one_line(self):
        for version, shown in (("5.10.1", "5.10.1"), ("6.2.3", "6.2.3"), ("6.3", "6.3.0"), ("6.3-dev", "6.3.0")):
            with self.subTest(version):
                self.assertEqual(self.check(version), (1, refusal(f"the swift on the PATH is {shown}")))

    def test_the_oldest_and_newer_compilers_pass(self):
        for version in (OLDEST, f"{OLDEST}-dev", "6.3.10", "6.4", "6.4-dev", "6.10", "7.0", "10.0", "unknown"):
            with self.subTest(version):
                self.assertEqual(self.check(version), (0, ""))

    def test_a_compiler_that_does_not_start_is_quoted_in_one_line(self):
        self.fake("swift", "printf 'no such\\ntoolchain\\n' >&2; exit 1")
        self.assertEqual(self.call("scripts/deps", "--swift"), (1, refusal("swift --version failed (no such toolchain)")))

    def test_every_target_checks_the_compiler_first(self):
        for target in set(re.findall(r"(?m)^([a-z-]+):.*## ", read("Makefile"))) - TARGETS_WITHOUT_SWIFT:
            with self.subTest(target):
                status, text = self.call("make", "--dry-run", target, "MINIO=minio")
                self.assertEqual((status, text.split()[0]), (0, "scripts/deps"))

    def test_scripts_do_not_leave_the_build_system_to_the_default(self):
        self.fake("swift", 'echo "$@"')
        self.assertEqual(self.call("scripts/swiftpm", "build", "-c", "release"), (0, "build --build-system native -c release\n"))
        files = [ROOT / "Makefile", *(file for name in ("scripts", "packaging", ".ci", ".github") for file in (ROOT / name).rglob("*"))]
        # Comments quote commands in backticks.
        direct = [file.name for file in files
                  if file.is_file() and re.search(r"(?<!`)\bswift (build|test|run)\b", file.read_text(errors="replace"))]
        self.assertEqual(direct, [])


if __name__ == "__main__":
    unittest.main()
