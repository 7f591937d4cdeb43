#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The program for Windows, macOS and the wheels lets a light wallet follow a handover.

It is the build's target bezant_without_nodes, which lies beside the program under test.
"""
import os
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, invitation_of  # noqa: E402
from support.program import ENVIRONMENT  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402

PROGRAM = Path(os.environ["BEZANT"]).with_name("bezant_without_nodes")


def without_nodes():
    return mock.patch.dict(os.environ, BEZANT=str(PROGRAM))


class WithoutNodes(ClubTest):
    def test_a_light_wallet_is_not_left_behind_by_a_forced_handover(self):
        self.found("ada")
        ada = self.start("ada")
        ben = self.start("ben", ada)
        with without_nodes():
            self.join(ben)
        self.pay(ada, 20)
        self.wait_for(ben, blocks=1)
        ada.kill()
        invitation = f"{invitation_of(ben)}&epoch={self.force(ben, 'ben')}"
        with without_nodes():
            self.assert_refused(ENVIRONMENT, "bezant signers accept", "wallet", "balance", "--wallet", "mia.bzw")
            self.assert_refused(ENVIRONMENT, "--wallet FILE", "signers", "accept", invitation, "--yes")
            self.run_good("signers", "accept", invitation, "--wallet", "mia.bzw", "--yes")
            self.assertIn(self.keys["ben"], self.run_good("signers", "show", "--wallet", "mia.bzw"))
            self.run_good("wallet", "send", self.mia, 2, "--wallet", "mia.bzw", *PASSWORD)
        self.wait_for(ben, blocks=3)

    def test_the_tasks_of_a_signer_name_the_full_program(self):
        with without_nodes():
            for words in (["key", "ben.key"], ["force", "--signer", "ben.key"], ["resume"], ["show"]):
                self.assert_refused(ENVIRONMENT, "needs the full program for Linux", "signers", *words)
        self.assertEqual(list(self.folder.iterdir()), [])


if __name__ == "__main__":
    unittest.main()
