#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A guest who follows the old signers pays a link of the new ones, and must not read "final" without a warning."""
import json
import os
import shlex
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.light_wallets import PASSWORD, SERVING, invitation_of, url_of  # noqa: E402
from support.nodes import Node, wait_until  # noqa: E402
from support.program import USAGE, ProgramTest, bezant  # noqa: E402
from terminal import Terminal  # noqa: E402

WARNING = "the link is from signers that this wallet does not follow"
MIA, ADA, BAR = ("--wallet", "mia.bzw"), ("--data", "ada/data"), ("--data", "bar/data")


class UnknownEpochTest(ProgramTest):
    """Ada signs alone. The bar has a node, and Mia a light wallet that asks Ada's."""

    def setUp(self):
        super().setUp()
        (self.folder / "password").write_text("correct horse\n")
        self.run_good("network", "create", "club.toml", "--owner", "ada.bzw=1000", "--owner", "bar.bzw=1",
                      "--signer", "ada.key", *PASSWORD)
        self.run_good("signers", "key", "bar.key")
        self.ada = self.start("ada", *SERVING)
        self.run_good("wallet", "create", "mia.bzw", "--server", invitation_of(self.ada), *PASSWORD)
        self.bar = self.start("bar", "--connect", self.ada.address)
        self.run_good("wallet", "send", self.run_good("wallet", "address", "mia.bzw").strip(), 20, *ADA, *PASSWORD)
        self.wait_for(BAR, blocks=1)

    def start(self, name, *flags, state="up_to_date"):
        (self.folder / name).mkdir(exist_ok=True)
        node = Node(self.folder / name, "--network", "club.toml", "--sign", f"{name}.key", "--wallet", f"{name}.bzw",
                    "--no-advertise", *flags, cwd=self.folder)
        self.addCleanup(node.kill)
        self.wait_for(("--data", f"{name}/data"), state=state)
        return node

    def ask(self, node, *words):
        return json.loads(self.run_good("rpc", "--wait", 60, *node, *words))

    def wait_for(self, node, **wanted):
        wait_until(lambda: wanted.items() <= self.ask(node, "getsigninginfo").items(), f"{node}: {wanted}", poll=0.05)

    def link(self):
        return self.ask(BAR, "createrequest", 1)["link"]

    def assert_pays(self, *words, warns):
        if warns:
            wait_until(lambda: not self.ask(ADA, "getrawmempool"), "a block", poll=0.05)
            before = self.ask(ADA, "getblockcount")
            self.assert_refused(USAGE, "other-signers", "wallet", *words, *PASSWORD)
            line = shlex.join(map(str, [os.environ["BEZANT"], "wallet", *words, *PASSWORD]))
            terminal = Terminal(line, self.folder, dict(os.environ))
            self.addCleanup(terminal.close)
            os.write(terminal.screen, b"n\n")
            terminal.wait_for(r"\[y/N\][\s\S]*nothing was done")
            self.assertEqual((self.ask(ADA, "getblockcount"), self.ask(ADA, "getrawmempool")), (before, []))
            words += ("--despite", "other-signers")
        result = bezant("wallet", *words, "--json", *PASSWORD, folder=self.folder)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(WARNING in " ".join(result.stderr.split()), warns, result.stderr)
        self.assertEqual(json.loads(result.stdout)["unknown_epoch"], warns)
        return result.stderr

    def test_each_way_to_pay_doubts_until_the_new_signers_are_accepted(self):
        # The bar replaces Ada while it does not reach her, and she goes on.
        self.bar.stop()
        self.ada.stop()
        self.bar = self.start("bar", "--only-node", state="alone")
        self.run_good("signers", "force", "--yes", "--signer", "bar.key", *BAR)
        self.wait_for(BAR, state="up_to_date", blocks=2)
        self.ada = self.start("ada", "--only-node", "--index", "--serve-wallets", url_of(self.ada).removeprefix("http://"))
        epoch = self.ask(BAR, "getsigninginfo")["epoch"]
        for number, payer in enumerate((MIA, ADA)):
            with self.subTest(payer):
                self.assertNotIn(epoch, self.assert_pays("send", self.link(), *payer, warns=True))
                (self.folder / "table.csv").write_text(f"address,amount,note\n{self.link()},,\n")
                self.assert_pays("send", "--table", "table.csv", *payer, warns=True)
                self.assert_pays("prepare", self.link(), 1, f"{number}.bzu", *payer, warns=True)
                self.assert_pays("send", self.link().replace(f"&epoch={epoch}", ""), *payer, warns=False)
        self.assertIn(WARNING, self.ask(ADA, "checklink", self.link())["warning"])
        paid = bezant("rpc", *ADA, "sendlinks", f"links={json.dumps([self.link()])}", "passphrase=correct horse", "--named",
                      folder=self.folder)
        self.assertIn(WARNING, paid.stderr)

        self.bar.stop()
        self.bar = self.start("bar", "--only-node", *SERVING)
        self.run_good("signers", "accept", invitation_of(self.bar), *MIA, "--yes")
        self.assert_pays("send", self.link(), *MIA, warns=False)

    def test_ordinary_handovers_cause_no_warning(self):
        links = []
        for height, signers in ((2, ("ada.key", "bar.key")), (3, ("ada.key",))):
            change = f"{height}.bzh"
            self.run_good("signers", "change", change, *(word for key in signers for word in ("--signer", key)), *ADA)
            for key in ("ada.key", "bar.key"):
                self.run_good("signers", "approve", change, key, "--yes")
            self.run_good("signers", "submit", change, *ADA)
            self.wait_for(BAR, blocks=height)
            links += [(self.link(), MIA), (self.link(), ADA)]
        for link, payer in reversed(links):
            self.assertIn("epoch=", link)
            self.assert_pays("send", link, *payer, warns=False)


if __name__ == "__main__":
    unittest.main()
