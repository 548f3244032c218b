#!/usr/bin/python3
"""Which answers fall short of a case."""

import pathlib
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "Staged"))
from expectations import faults  # noqa: E402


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


if __name__ == "__main__":
    unittest.main()
