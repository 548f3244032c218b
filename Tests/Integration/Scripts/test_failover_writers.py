#!/usr/bin/python3
"""The writers of `verify --failover` stop only when their own password is refused."""

import pathlib
import sys
import threading
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "Sources/Core/Operations/FailoverTest"))
import failover_writers  # noqa: E402


class WriterTests(unittest.TestCase):
    def test_a_writer_outlasts_the_failed_login_of_an_interrupted_test(self):
        refusal = 'password authentication failed for user "matriarch_failover"'
        errors = [f"FATAL: server login has been failing, cached error: {refusal} (server_login_retry)", f"FATAL: {refusal}"]
        writer = failover_writers.Writer(0, {"table": "failover", "paths": [{}], "login": {}})
        driver = failover_writers.psycopg2
        with mock.patch.object(driver, "connect", side_effect=[driver.OperationalError(text) for text in errors]):
            writer.run(threading.Event())
        self.assertEqual(writer.error, errors[1])


if __name__ == "__main__":
    unittest.main()
