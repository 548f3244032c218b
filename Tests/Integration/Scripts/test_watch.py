#!/usr/bin/python3
"""The witness follows a server's events, here from a mock of docker."""

import contextlib
import io
import pathlib
import sys
import threading
import unittest
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "Lab"))
import watch  # noqa: E402


class ServerTests(unittest.TestCase):
    def test_output_that_is_not_an_event_does_not_end_the_watch(self):
        server, stopping, errors = watch.Server("node-1"), threading.Event(), io.StringIO()
        server.heard = mock.Mock(**{"take.return_value": 1.0})
        lines = ["OCI runtime exec failed: container is stopped\n", '{"Action": "ki', '{"Action": "kill"}\n']
        follower = mock.Mock(stdout=lines, wait=stopping.set)
        with mock.patch("subprocess.Popen", return_value=follower), contextlib.redirect_stderr(errors):
            server.watch(stopping)
        server.heard.take.assert_called_once_with({"Action": "kill"})
        self.assertIn("OCI runtime exec failed", errors.getvalue())


if __name__ == "__main__":
    unittest.main()
