#!/usr/bin/python3
"""The program that changes the settings of a running Patroni: it works as root, beside others' processes.

Each test has processes of its own (`unshare --pid`), so that it finds no other Patroni.
"""

import json
import os
import pathlib
import pwd
import shutil
import subprocess
import tempfile
import unittest

from timeouts import FACTOR

PROGRAM = (pathlib.Path(__file__).parents[3]
           / "Sources/Core/Parts/Postgres/Settings/load_settings.py").read_text(encoding="utf-8")
SETTINGS = "postgresql:\n  authentication:\n    superuser: {username: postgres, password: old}\n"
LOGINS = {"logins": {"superuser": {"password": "brand-new"}}}
# It says when it is to read its file again.
PATRONI = "#!/bin/sh\ntrap 'echo loaded >> \"$0.log\"' HUP\necho up >> \"$0.log\"\n" \
          "while :; do sleep 0.05; done\n"
# Those that are given first start first, and have lower numbers: the program meets them first.
TOGETHER = """
while [ "$1" != -- ]; do
  setpriv --reuid "$1" --regid "$(id -g "$1")" --clear-groups "$2" "$3" &
  until grep -q up "$2.log" 2> /dev/null; do sleep 0.05; done
  last=$2.log
  shift 3
done
/usr/bin/python3 -I -c "$2"
code=$?
# It takes its signal when it gets its turn.
[ $code != 0 ] || timeout 20 sh -c 'until grep -q loaded "$1"; do sleep 0.05; done' sh "$last"
exit $code
"""


@unittest.skipIf(os.geteuid(), "only root can start other users' programs")
class LoadSettingsTests(unittest.TestCase):
    def setUp(self):
        self.top = pathlib.Path(tempfile.mkdtemp(prefix="matriarch-"))
        self.addCleanup(shutil.rmtree, self.top)
        self.top.chmod(0o755)
        self.secret = self.file(self.top / "root-only.yml", SETTINGS, "root")

    def file(self, path, text, owner, mode=0o600):
        path.write_text(text, encoding="utf-8")
        path.chmod(mode)
        shutil.chown(path, owner)
        return path

    def folder(self, name, owner):
        folder = self.top / name
        folder.mkdir()
        shutil.chown(folder, owner)
        return folder

    def patroni(self, owner, settings):
        """A process of that name, of that user, with that file."""
        home = self.folder(f"home-{len(list(self.top.iterdir()))}", owner)
        return [owner, self.file(home / "patroni", PATRONI, owner, 0o755), settings]

    def load(self, *processes):
        arguments = [str(word) for process in processes for word in process]
        return subprocess.run(
            ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", TOGETHER,
             "sh", *arguments, "--", PROGRAM],
            input=json.dumps(LOGINS), capture_output=True, text=True, timeout=60 * FACTOR, check=False,
            cwd=self.top)

    def assert_loaded(self, answer, process, settings):
        self.assertEqual((answer.returncode, answer.stderr), (0, ""))
        self.assertIn("brand-new", settings.read_text())
        shown = settings.stat()
        self.assertEqual((pwd.getpwuid(shown.st_uid).pw_name, shown.st_mode & 0o777),
                         ("postgres", 0o600))
        self.assertIn("loaded", pathlib.Path(f"{process[1]}.log").read_text())

    def test_it_changes_a_file_of_patronis_user_in_a_folder_of_roots_and_in_an_own_one(self):
        for owner in ("root", "postgres"):
            with self.subTest(folder=owner):
                settings = self.file(self.folder(f"run-{owner}", owner) / "postgres.yml", SETTINGS,
                                     "postgres")
                process = self.patroni("postgres", settings)
                self.assert_loaded(self.load(process), process, settings)

    def test_it_passes_over_a_process_of_another_user(self):
        """It wrote the new password where that one wanted, also over files of root's."""
        link = self.folder("trap", "nobody") / "postgres.yml"
        link.symlink_to(self.secret)
        stranger = self.patroni("nobody", link)
        answer = self.load(stranger)
        self.assertEqual(answer.returncode, 1)
        self.assertIn("no Patroni process with a configuration file is running as postgres", answer.stderr)
        settings = self.file(self.folder("run", "root") / "postgres.yml", SETTINGS, "postgres")
        process = self.patroni("postgres", settings)
        self.assert_loaded(self.load(stranger, process), process, settings)
        self.assertEqual(self.secret.read_text(), SETTINGS)

    def test_it_follows_no_link_to_a_file_of_roots(self):
        """A superuser of the database starts programs as Patroni's user."""
        own = self.folder("own", "postgres")
        (own / "named.yml").symlink_to(self.secret)
        answer = self.load(self.patroni("postgres", own / "named.yml"))
        self.assertEqual(answer.returncode, 1)
        self.assertIn("must be a regular file owned by postgres", answer.stderr)
        settings = self.file(own / "postgres.yml", SETTINGS, "postgres")
        for name in ("postgres.yml.new", "postgres.yml.made"):
            (own / name).symlink_to(self.secret)
        answer = self.load(self.patroni("postgres", settings))
        self.assertIn("postgres.yml.made can't be read", answer.stderr)
        self.assertEqual((self.secret.read_text(), self.secret.owner()), (SETTINGS, "root"))


if __name__ == "__main__":
    unittest.main()
