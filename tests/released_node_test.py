#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Nodes of the last release and of this program work together.

Environment: BEZANT, the program; BEZANT_RELEASED, that of the last release.
"""
import os
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).parent / "functional"))
from support.signed_club import ClubTest  # noqa: E402


def released():
    return mock.patch.dict(os.environ, BEZANT=os.environ["BEZANT_RELEASED"])


class ReleasedNodeTest(ClubTest):
    def test_signers_upgrade_one_by_one_while_an_old_follower_and_its_wallet_go_on(self):
        names, nodes, height = ("ada", "ben", "cy", "dee"), {}, 0
        with released():
            self.found(*names)
            for name in names:
                nodes[name] = self.start(name, *nodes.values())
            (self.folder / "eli").mkdir()
            self.run_good("signers", "key", "eli/own.key")
            follower = self.start("eli", *nodes.values())
            self.join(follower)
        for name in reversed(names):
            for _ in names:
                self.pay(nodes["ada"], 1, height=(height := height + 1))
            nodes.pop(name).stop()
            nodes[name] = self.start(name, follower, *nodes.values())
            self.wait_for(nodes[name], state="up_to_date", may_fail=1)
            self.wait_for_status(nodes[name], 0)
        self.pay(nodes["ada"], 1, height=height + 1)
        self.wait_for(follower, blocks=height + 1, may_fail=1)
        with released():
            self.assertEqual(self.balance(), height + 1)
        self.assertEqual(self.balance(), height + 1)
        self.assertNotIn("invalid", "".join(node.log() for node in (follower, *nodes.values())))


if __name__ == "__main__":
    unittest.main()
