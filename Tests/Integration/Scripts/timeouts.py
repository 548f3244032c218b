"""The multiplier of the timeouts that end a hanging test. Tests/README.md describes the variable."""

import os

FACTOR = int(os.environ.get("MATRIARCH_TEST_TIMEOUT_FACTOR") or 1)
