#!/usr/bin/python3
"""`scripts/test`, `scripts/demo` and `scripts/with-lab` with made-up parts: a failed part fails its tier, and no process stays behind."""

import fcntl
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

from timeouts import FACTOR

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / "scripts/test"
PARTS = ("scripts/deps", "scripts/lint-scripts", "scripts/run-tests", "scripts/demo-lab", "scripts/demo-recorded",
         "scripts/play", "Tests/Lab/lab", "Tests/Compatibility/restore-backups",
         "Tests/Staged/run", "Tests/Integration/Clients/run", "Tests/Integration/Image/run",
         "Tests/Integration/Manual/draw", "bin/swift")
# Notes that it was called. Then it fails, or runs until it is ended, if it was told to.
PART = """#!/bin/sh
call="${0##*/} $*"
echo "$call" >>"$PLACE/calls"
case "$call" in
  $FAILING*) echo "lab: the reason" >&2; exit 1 ;;
  "lab reset") [ -n "${HAS_SERVERS:-}" ] ;;
  $LASTING*) echo $$ >>"$PLACE/lasting"; exec sleep 600 ;;
esac
"""
SCRIPT_TEST = "Tests/Integration/Scripts/test_one.py"
STOP = "lab engine stop"


class WholeRun(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = pathlib.Path(folder.name)
        for part in PARTS:
            self.write(part, PART)
        self.write(SCRIPT_TEST, self.python("pass"))
        for name in ("test", "test-scripts", "demo", "with-lab", "each-swift-file", "swiftpm"):
            shutil.copy(SCRIPT.with_name(name), self.place / "scripts")

    def write(self, path, text):
        file = self.place / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def python(self, statement):
        return f"import unittest\nclass T(unittest.TestCase):\n    def test(self): {statement}\n"

    def start(self, line, failing="nothing", lasting="nothing", **variables):
        self.write("calls", "")
        environment = {"PATH": f"{self.place}/bin:/usr/bin:/bin", "PLACE": str(self.place),
                       "FAILING": failing, "LASTING": lasting, **variables,
                       "MATRIARCH_LAB_HOME": str(self.place)}
        # Whoever runs this by nohup, or in the background, has signals ignored, and children inherit that.
        command = ["env", "--default-signal", "-C", self.place, *f"scripts/{line}".split()]
        return subprocess.Popen(command, env=environment, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, start_new_session=True)

    def run_all(self, line, **more):
        process = self.start(line, **more)
        text = process.communicate(timeout=300 * FACTOR)[0]
        return process.returncode, text, self.calls()

    def calls(self):
        return [line.strip() for line in (self.place / "calls").read_text().splitlines()]

    def test_the_unit_tier_never_uses_the_lab_and_names_the_other_tiers(self):
        status, text, calls = self.run_all("test unit")
        self.assertEqual((status, {call.split()[0] for call in calls}), (0, {"deps", "swift", "lint-scripts", "run-tests"}))
        self.assertRegex(text, r"(?s)All passed\..*make integration.*make release-test.*make drills")

    def test_the_integration_tier_ends_with_the_main_job_and_stops_the_engine(self):
        status, text, calls = self.run_all("test integration")
        self.assertEqual((status, text.splitlines()[-1]), (0, "All passed."))
        self.assertEqual(calls[-3:], ["run-tests --skip-build --filter MainJobTests", "lab down", STOP])

    def test_the_commit_selects_the_staged_cases_and_a_source_archive_runs_all(self):
        self.assertIn("run all -q --sample", self.run_all("test integration")[2])
        self.write(".git", "")
        self.write("bin/git", "#!/bin/sh\necho abc123\n")
        self.assertIn("run all -q --sample abc123", self.run_all("test integration")[2])
        self.assertIn("run all -q --sample", self.run_all("test integration", ALL_CASES="1")[2])

    def test_every_part_that_fails_ends_the_run_and_the_engine(self):
        for tier, parts in (("unit", ("swift build", "run-tests*--filter", "run-tests*LabTests")),
                            ("integration", ("swift build", "run all", "draw --check", "lab build", "run-tests"))):
            for part in parts:
                with self.subTest(tier=tier, part=part):
                    status, text, calls = self.run_all(f"test {tier}", failing=part)
                    self.assertEqual((status, text.splitlines()[-1]), (1, "Failed: the parts above say why."))
                    self.assertEqual(calls.count(STOP), calls.count("lab engine start"))

    def test_linters_and_missing_privileges_fail_before_the_build(self):
        for tier, part in (("unit", "swift format"), ("unit", "lint-scripts"), ("integration", "lab check")):
            with self.subTest(part):
                status, _, calls = self.run_all(f"test {tier}", failing=part)
                self.assertEqual((status, calls[-1][:len(part)]), (1, part))
                self.assertNotIn("swift build --build-system native --build-tests", calls)

    def test_a_failed_script_test_fails_the_run_and_so_does_a_skipped_one_in_ci(self):
        self.write(SCRIPT_TEST, self.python("self.fail()"))
        self.assertEqual(self.run_all("test integration")[0], 1)
        self.write(SCRIPT_TEST, self.python("self.skipTest('needs more')"))
        status, text, _ = self.run_all("test integration")
        self.assertEqual((status, "needs more" in text), (0, True))
        self.assertEqual(self.run_all("test integration", MATRIARCH_NO_SKIPS="1")[0], 1)

    def test_the_engine_of_another_run_stays(self):
        with open(self.place / "run.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            status, _, calls = self.run_all("test integration")
        self.assertEqual(status, 75)
        self.assertNotIn(STOP, calls)

    def test_servers_are_kept_on_request_but_not_after_a_failure(self):
        self.assertEqual(self.run_all("with-lab true", MATRIARCH_LAB_KEEP="1", HAS_SERVERS="1")[2][-1], "lab reset")
        self.assertEqual(self.run_all("with-lab false", MATRIARCH_LAB_KEEP="1", HAS_SERVERS="1")[2][-1], STOP)

    def test_the_demo_leaves_its_cluster_running(self):
        status, _, calls = self.run_all("demo")
        self.assertEqual((status, calls[0], calls[-2:]), (0, "lab check", ["demo-lab", "play"]))

    def test_the_demo_falls_back_if_the_lab_cannot_run_except_in_ci(self):
        for part in ("lab check", "lab deps", "lab engine start", "lab up"):
            with self.subTest(part):
                status, text, calls = self.run_all("demo", failing=part)
                self.assertEqual((status, calls[-1]), (0, "demo-recorded the reason"))
                self.assertIn("The lab cannot run here: the reason", text)
                self.assertEqual(self.run_all("demo", failing=part, MATRIARCH_NO_SKIPS="1")[0], 1)

    def test_the_demo_does_not_hide_a_failure_of_the_program(self):
        for part in ("swift build", "demo-lab"):
            with self.subTest(part):
                status, _, calls = self.run_all("demo", failing=part)
                self.assertEqual((status, calls[-1]), (1, STOP))

    def test_what_interrupts_it_ends_what_it_started(self):
        for tier, processes in (("unit", 2), ("integration", 1)):
            for number, status in ((signal.SIGTERM, 143), (signal.SIGHUP, 129)):
                with self.subTest(tier=tier, signal=number):
                    (self.place / "lasting").unlink(missing_ok=True)
                    process = self.start(f"test {tier}", lasting="run-tests" if tier == "unit" else "run-tests*MainJob")
                    self.wait(lambda: len(self.lasting()) == processes or process.poll() is not None)
                    os.killpg(process.pid, number)
                    text = process.communicate(timeout=300 * FACTOR)[0]
                    self.assertEqual((process.returncode, text.splitlines()[-1]), (status, "Interrupted."))
                    self.assertEqual(self.calls()[-1] == STOP, tier == "integration")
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
        end = time.monotonic() + 300 * FACTOR
        while not is_true():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.01)


if __name__ == "__main__":
    unittest.main()
