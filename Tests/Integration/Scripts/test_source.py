#!/usr/bin/python3
"""What a controller takes from a repository, with the real git and ssh-keygen."""

import os
import pathlib
import subprocess
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / "Sources/Core/Watching/source.sh"


class Source(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.type("""mkdir -p state/source origin; for key in ada eve; do ssh-keygen -qt ed25519 -N '' -f $key; done
            echo "ada $(cat ada.pub)" > signers
            git config --global user.name a; git config --global user.email a@example.com
            git config --global gpg.format ssh; git init -qb main origin""")
        self.commit("ada", "first")
        self.assertEqual(self.fetch(), (["whole"], "first"))

    def type(self, lines):
        return subprocess.check_output(["sh", "-ec", lines], cwd=self.home, text=True,
                                       env={"PATH": os.environ["PATH"], "HOME": str(self.home)})

    def commit(self, key, content, subject="edit"):
        self.type(f"""cd origin; printf {content} > file; git add file
            git -c user.signingKey=~/{key} commit -qS --allow-empty -m '{subject}'""")

    def fetch(self):
        """What it says, and what the file has then."""
        said = self.type(f"cd state/source; sh {SCRIPT} fetch ~/origin main ~/signers")
        return said.splitlines(), self.type("cat state/source/file")

    def refuses(self, words, content):
        said, found = self.fetch()
        self.assertIn(words, said[0])
        self.assertEqual(found, content)

    def test_a_strangers_commit_is_not_taken_nor_a_signed_one_on_top_of_it(self):
        for key in "eve", "ada":
            self.commit(key, key)
            self.refuses("is not signed by one of the committers", "first")

    def test_an_older_commit_is_not_taken_also_where_the_clone_was_lost(self):
        self.commit("ada", "second")
        self.assertEqual(self.fetch(), (["whole"], "second"))
        self.type("git -C origin reset -q --hard HEAD^")
        self.refuses("is not a descendant of the last accepted commit", "second")
        self.type("rm -rf state/source/.git")
        self.refuses("is not a descendant of the last accepted commit", "second")

    def test_a_repository_starts_no_filter_of_the_users_configuration(self):
        self.type("cd origin; echo 'file filter=mark' > .gitattributes; git add .gitattributes")
        self.commit("ada", "second")
        self.type("git config --global filter.mark.smudge 'echo filtered'")
        self.assertEqual(self.fetch(), (["whole"], "second"))

    def test_a_small_commit_with_a_huge_tree_is_not_checked_out(self):
        self.type("""cd origin; tree=$(git rev-parse HEAD^{tree})
            for level in 1 2 3 4 5 6; do tree=$(printf "040000 tree $tree\\t%s\\n" 0 1 2 3 4 5 6 7 8 9 | git mktree); done
            git update-ref HEAD $(git -c user.signingKey=~/ada commit-tree -S -p HEAD -m huge $tree)""")
        self.refuses("has more than 100,000 files", "first")

    def test_a_damaged_clone_is_made_anew(self):
        self.type("cd state/source/.git; touch index.lock; echo x > index; find objects -type f -delete")
        self.commit("ada", "second")
        self.fetch()
        self.assertEqual(self.fetch(), (["whole"], "second"))

    def test_a_repository_that_is_away_leaves_the_last_commit(self):
        self.type("mv origin away")
        self.refuses("the repository could not be fetched", "first")

    def approvals(self):
        said = self.type(f"cd state/source; sh {SCRIPT} fetch ~/origin main ''; sh {SCRIPT} commits ~/signers")
        return [line.split()[1:] for line in said.splitlines() if line.startswith("approval")]

    def commit_with_expired_key(self, arguments):
        """The key expired a day ago, and the commit is dated two days ago."""
        self.type(f"""echo "eve valid-before=\\"$(date -d '1 day ago' +%Y%m%d%H%M)\\" $(cat eve.pub)" >> signers
            cd origin; day=$(date -d '2 days ago' -R)
            GIT_AUTHOR_DATE=$day GIT_COMMITTER_DATE=$day git -c user.signingKey=~/eve commit -qS {arguments}""")

    def test_an_expired_committer_is_refused_even_with_a_backdated_commit(self):
        self.type("printf eve > origin/file")
        self.commit_with_expired_key("-am edit")
        commit = self.type("git -C origin rev-parse --short=12 HEAD").strip()
        problem = f"problem commit {commit} is signed by a committer's key that is not currently valid"
        self.assertEqual(self.fetch(), ([problem, "whole"], "first"))

    def test_an_expired_approver_is_refused_even_with_a_backdated_commit(self):
        self.commit_with_expired_key("--allow-empty -m 'Approve: shop plan'")
        self.assertEqual(self.approvals(), [])

    def test_a_withdrawal_counts_only_from_an_approver(self):
        self.commit("ada", "first", "Withdraw: shop")
        self.commit("eve", "first", "Withdraw: crm")
        self.assertEqual([words[:3] for words in self.approvals()], [["ada", "shop", "withdraw"]])

    def test_a_withdrawal_counts_also_in_a_commit_that_could_not_approve(self):
        self.commit("ada", "other", "Withdraw: shop")
        self.assertEqual([words[:3] for words in self.approvals()], [["ada", "shop", "withdraw"]])

    def test_an_approval_counts_when_the_user_has_git_show_signatures(self):
        self.commit("ada", "first", "Approve: shop plan")
        time = self.type("git -C origin log -1 --format=%cI").strip()
        self.type("git config --global log.showSignature true")
        self.assertEqual(self.approvals(), [["ada", "shop", "plan", time]])

    def test_only_an_approvers_empty_commit_approves(self):
        self.commit("eve", "first", "Approve: shop outdated")
        self.commit("ada", "first", "Approve: shop good")
        self.commit("eve", "first", "Approve: shop foreign")
        self.commit("ada", "other", "Approve: shop changing")
        said = self.type(f"cd state/source; sh {SCRIPT} fetch ~/origin main ''; sh {SCRIPT} commits ~/signers").splitlines()
        self.assertEqual([line.split()[:4] for line in said if line.startswith("approval")], [["approval", "ada", "shop", "good"]])
        self.assertEqual(sum(line.startswith("note") for line in said), 2, said)


if __name__ == "__main__":
    unittest.main()
