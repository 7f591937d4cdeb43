#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""No address is given out twice, even if a node and `bezant wallet address` use the same wallet file."""
import shutil
import unittest

from support.program import ENVIRONMENT
from support.wallet_nodes import WalletNodesTest


class AddressesTest(WalletNodesTest):
    def setUp(self):
        super().setUp()
        self.file, self.link = self.folder / "real.bzw", self.folder / "alice.bzw"
        self.run_good("wallet", "create", self.file, "--network", "local", "--password-file", "password")
        self.link.symlink_to("real.bzw")

    def new_address(self, name):
        return self.run_good("wallet", "address", name).strip()

    def test_an_address_is_given_to_one_payer(self):
        node = self.start("alice")
        given = [self.call(node, "getnewaddress"), self.new_address(self.file), self.new_address(self.link),
                 self.call(node, "getnewaddress")]
        node.kill()
        shutil.rmtree(node.folder / "data/store")
        given.append(self.new_address(self.file))
        node = self.start("alice")
        given.append(self.call(node, "getnewaddress"))
        self.assertEqual(len(set(given)), len(given), given)
        listed = self.run_good("wallet", "address", self.link, "--list").split()[1::2]
        self.assertEqual(listed, given)
        self.assertTrue(self.link.is_symlink())

    def test_a_second_node_on_the_same_file_is_refused(self):
        node = self.start("alice")
        self.assert_refused(ENVIRONMENT, "real.bzw is in use by another node", "node", "--data", "second", "--wallet",
                            "real.bzw", "--no-listen", "--no-rpc")
        node.stop()
        self.assertFalse((self.folder / "real.bzw.lock").exists())


if __name__ == "__main__":
    unittest.main()
