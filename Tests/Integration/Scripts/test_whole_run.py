#!/usr/bin/python3
"""`scripts/test` with made-up parts: what fails is told, and the lab's engine does not stay behind."""

import fcntl
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / "scripts/test"
PARTS = ("scripts/deps", "scripts/lint-scripts", "scripts/run-tests", "scripts/with-lab", "Tests/Lab/lab",
         "Tests/Staged/run", "Tests/Integration/Manual/draw", "bin/swift")
# Notes that it was called. Then it fails, or runs until it is ended, if it was told to.
PART = """#!/bin/sh
call="${0##*/} $*"
echo "$call" >>"$PLACE/calls"
case "$call" in
  $FAILING*) exit 1 ;;
  $LASTING*) echo $$ >>"$PLACE/lasting"; exec sleep 600 ;;
esac
"""
STOP = "lab engine stop"


class WholeRun(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = pathlib.Path(folder.name)
        for part in PARTS:
            self.write(part, PART)
        for tests in ("Tests/Integration/Scripts",):
            self.write(f"{tests}/test_one.py", self.python("pass"))
        for script in (SCRIPT, SCRIPT.with_name("test-scripts")):
            shutil.copy(script, self.place / "scripts")

    def write(self, path, text):
        file = self.place / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def python(self, statement):
        return f"import unittest\nclass T(unittest.TestCase):\n    def test(self): {statement}\n"

    def start(self, failing="nothing", lasting="nothing"):
        environment = {"PATH": f"{self.place}/bin:/usr/bin:/bin", "PLACE": str(self.place),
                       "FAILING": failing, "LASTING": lasting, "TEST_BUILD": "", "COMPUTING": "Computing",
                       "MATRIARCH_LAB_HOME": str(self.place)}
        # Whoever runs this by nohup, or in the background, has signals ignored, and children inherit that.
        command = ["env", "--default-signal", self.place / "scripts/test"]
        return subprocess.Popen(command, env=environment, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, start_new_session=True)

    def run_all(self, **more):
        process = self.start(**more)
        text = process.communicate(timeout=300)[0]
        return process.returncode, text.splitlines()[-1], self.calls()

    def calls(self):
        return (self.place / "calls").read_text().splitlines()

    def test_all_parts_pass(self):
        status, last, calls = self.run_all()
        self.assertEqual((status, last), (0, "All passed."))
        self.assertTrue(any(call.startswith("with-lab ") for call in calls))
        self.assertNotIn(STOP, calls, "with-lab ends the engine itself")

    def test_every_part_that_fails_ends_the_run_and_the_engine(self):
        for part in ("swift build", "run-tests", "run all", "draw --check", "lab build", "with-lab"):
            with self.subTest(part):
                (self.place / "calls").unlink(missing_ok=True)
                status, last, calls = self.run_all(failing=part)
                self.assertEqual((status, last), (1, "Failed: the parts above say why."))
                self.assertEqual(calls[-1], STOP)

    def test_a_slip_of_formatting_is_told_before_anything_begins(self):
        status, _, calls = self.run_all(failing="swift format")
        self.assertEqual(status, 1)
        self.assertTrue(calls[-1].startswith("swift format"))

    def test_a_finding_of_the_linters_ends_the_run(self):
        status, _, calls = self.run_all(failing="lint-scripts")
        self.assertEqual((status, calls[-1].strip()), (1, "lint-scripts"))

    def test_so_does_a_test_of_the_scripts(self):
        for tests in ("Tests/Integration/Scripts",):
            with self.subTest(tests):
                self.write(f"{tests}/test_one.py", self.python("self.fail()"))
                self.assertEqual(self.run_all()[0], 1)
                self.write(f"{tests}/test_one.py", self.python("pass"))

    def test_the_engine_of_another_run_stays(self):
        with open(self.place / "run.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            status, _, calls = self.run_all(failing="swift build")
        self.assertEqual(status, 1)
        self.assertNotIn(STOP, calls)

    def test_what_interrupts_it_ends_what_it_started(self):
        for number, status in ((signal.SIGTERM, 143), (signal.SIGHUP, 129)):
            with self.subTest(number):
                (self.place / "lasting").unlink(missing_ok=True)
                process = self.start(lasting="*build")
                self.wait(lambda: len(self.lasting()) == 2)
                os.killpg(process.pid, number)
                text = process.communicate(timeout=300)[0]
                self.assertEqual((process.returncode, text.splitlines()[-1]), (status, "Interrupted."))
                self.assertEqual(self.calls()[-1], STOP)
                self.wait(lambda: not any(map(self.runs, self.lasting())))

    def lasting(self):
        file = self.place / "lasting"
        return file.read_text().split() if file.exists() else []

    def runs(self, process):
        try:
            return pathlib.Path(f"/proc/{process}/cmdline").read_bytes() != b""
        except OSError:
            return False

    def wait(self, is_true):
        end = time.monotonic() + 300
        while not is_true():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.01)


if __name__ == "__main__":
    unittest.main()
