#!/usr/bin/python3
"""The manual as `make install` and the packages bring it."""

import pathlib
import re
import subprocess
import tempfile
import unittest


class InstalledDocs(unittest.TestCase):
    def test_each_link_leads_to_what_is_installed(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([pathlib.Path(__file__).resolve().parents[3] / "scripts/install-docs", folder], check=True)
            links = [page.parent / link for page in pathlib.Path(folder).rglob("*.md")
                     for link in re.findall(r"\]\(([^)#:]+)[)#]", page.read_text())]
            self.assertGreater(len(links), 100)
            self.assertEqual([link for link in links if not link.exists()], [])


if __name__ == "__main__":
    unittest.main()
