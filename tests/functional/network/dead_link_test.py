#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A link dies without a word. The test runs in a network of its own."""
import os
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.nodes import wait_until  # noqa: E402
from support.sandbox import OWN_NETWORK, can_be_made, ip  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402

# Shorter than the minute after which a node of a mined network ends such a connection.
PATIENCE_SECONDS = 40


@unittest.skipUnless("BEZANT_OWN_NETWORK" in os.environ, "we may not create network namespaces on this machine")
class DeadLinkTest(ClubTest):
    def test_a_dead_link_stopped_payments_for_minutes(self):
        ip("link set lo up")
        ip("address add 10.77.0.1/32 dev lo")
        self.found("ada", "ben")
        ada = self.start("ada", listen="10.77.0.1:0")
        ben = self.start("ben", ada)
        self.join(ada)
        self.pay(ada, 1, height=1)
        ip("address del 10.77.0.1/32 dev lo")
        wait_until(lambda: not any(self.ask(node, "getconnectioncount") for node in (ada, ben)), "both end the connection",
                   PATIENCE_SECONDS, poll=0.2)
        ip("address add 10.77.0.1/32 dev lo")
        self.pay(ada, 1, height=2)


if __name__ == "__main__":
    if "BEZANT_OWN_NETWORK" not in os.environ and can_be_made():
        os.execvpe("unshare", [*OWN_NETWORK, sys.executable, *sys.argv], {**os.environ, "BEZANT_OWN_NETWORK": "1"})
    unittest.main()
