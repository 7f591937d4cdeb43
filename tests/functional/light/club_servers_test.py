#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A terminal's wallet in a club with several servers: which it learns, which it is only offered, and a server that is off."""
import json
import re
import signal
import sys
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.light_wallets import PASSWORD, url_of  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import GOOD, bezant  # noqa: E402
from support.signed_club import ClubTest  # noqa: E402
from support.wallet_proxy import WalletProxy  # noqa: E402

GET_SERVERS = 6
LEARNT = "now also uses these servers of the signers"


class ClubServersTest(ClubTest):
    def mia_says(self, *words):
        result = bezant("wallet", *words, folder=self.folder)
        self.assertEqual(result.returncode, GOOD, result.stderr)
        result.stderr = " ".join(result.stderr.split())
        return result

    def servers(self, *flags):
        return [each["url"] for each in json.loads(self.mia_says("servers", "--wallet", "mia.bzw", "--json", *flags).stdout)]

    def invitation(self, node, *named):
        """Waits until the node's invitation names these URLs."""
        def asked():
            return self.ask(node, "getinvitation")["invitation"]
        wait_until(lambda: all(url.removeprefix("http://") in asked() for url in named), "a whole invitation", poll=0.05)
        return asked()

    def start_all(self, *names):
        nodes = []
        for name in names:
            nodes.append(self.start(name, *nodes))
        return nodes

    def test_it_pays_while_a_server_is_frozen_and_waits_for_that_only_once(self):
        self.found("ada", "ben", "cy", "dee")
        ada, ben, *_ = nodes = self.start_all("ada", "ben", "cy", "dee")
        urls = [url_of(node) for node in nodes]
        invitation = self.invitation(ada, *urls)
        self.assertEqual(re.search(r"servers=([^&]*)", invitation)[1], ",".join(urls[1:]).replace("http://", ""))
        ada.wait_for("Invitation for wallets: " + re.escape(invitation))
        self.assertIn(LEARNT, self.mia_says("create", "mia.bzw", "--server", urls[0], *PASSWORD).stderr)
        self.assertEqual(self.servers(), urls)
        address = self.run_good("wallet", "address", "mia.bzw").strip()
        self.wait_for(ada, state="up_to_date")
        self.at(ada, "wallet", "send", address, 20, *PASSWORD)
        shop = self.at(ada, "rpc", "getnewaddress").strip()
        self.wait_for(ben, blocks=1)

        ada.process.send_signal(signal.SIGSTOP)
        for amount in 1, 2:
            start = time.monotonic()
            said = self.mia_says("send", shop, amount, "--wallet", "mia.bzw", *PASSWORD).stderr
            print(f"payment {amount} with a frozen server: {time.monotonic() - start:.2f} s", file=sys.stderr)
            self.assertEqual(("silent for" in said, LEARNT in said), (amount == 1, False), said)
            self.wait_for(ben, blocks=1 + amount)
        request = self.mia_says("request", "--wallet", "mia.bzw", "--amount", 1).stdout
        self.assertTrue(request.startswith(urls[0] + "/#"), "links open no page that the owner has not chosen")
        joined = self.mia_says("create", "lea.bzw", "--server", invitation, *PASSWORD).stderr
        self.assertIn(f"{urls[1]} is now a server of this wallet", joined)

    def test_it_follows_the_signers_notices_and_the_owner(self):
        self.found("ada", "ben", "cy")
        ada, ben, cy, dee = self.start_all("ada", "ben", "cy", "dee")
        invitation = self.invitation(ada, url_of(ben), url_of(cy))
        self.mia_says("create", "mia.bzw", "--server", invitation, *PASSWORD)
        wait_until(lambda: f"are offered: {url_of(dee)}." in self.mia_says("servers", "--wallet", "mia.bzw").stderr, "an offer")
        self.assertNotIn(url_of(dee).removeprefix("http://"), self.invitation(ada), "a stranger's page would get vouchers")
        self.assertEqual(self.servers("--remove", url_of(cy)), [url_of(ada), url_of(ben)])

        ben.stop(), cy.stop()
        ben, cy = self.start("ben", ada), self.start("cy", ada)
        self.invitation(ada, url_of(ben), url_of(cy))
        self.assertEqual(self.servers(), [url_of(ada), url_of(ben)])

        for node in ada, ben, cy:
            self.wait_for(node, state="up_to_date")
        self.run_good("signers", "change", "next.bzh", "--data", "ada/data", *self.naming("ada", "dee"))
        for name in "ada", "ben", "cy", "dee":
            self.run_good("signers", "approve", "next.bzh", f"{name}/own.key", "--yes")
        self.at(ada, "signers", "submit", "next.bzh")
        wait_until(lambda: self.servers() == [url_of(ada), url_of(dee)], "the new signers' servers")

    def test_a_forged_notice_adds_nothing(self):
        self.found("ada", "ben")
        ada, ben = self.start_all("ada", "ben")
        self.invitation(ada, url_of(ben))
        proxy = WalletProxy(self, url_of(ada))
        proxy.changes[GET_SERVERS] = lambda ask: ask().replace(b"127.0.0.1", b"127.0.0.2")
        self.mia_says("create", "mia.bzw", "--server", proxy.url, *PASSWORD)
        self.assertEqual((self.servers(), self.balance()), ([proxy.url], 0))
        proxy.changes.clear()
        self.assertEqual(self.servers(), [proxy.url, url_of(ada), url_of(ben)])

    def test_a_member_who_was_away_could_not_pay_while_the_founder_was_off(self):
        self.found("ada")
        ada, *others = self.start_all("ada", "ben", "cy", "dee")
        self.join(ada)
        self.pay(ada, 20, height=1)
        self.assertEqual(self.balance(), 20)
        self.at(ada, "signers", "add", *(self.keys[name] for name in ("ben", "cy", "dee")), "--yes")
        urls = [url_of(node) for node in others]
        link = f"{self.invitation(ada, *urls)}&to={self.mia}&amount=1".replace(urls[0].removeprefix("http://"), "127.0.0.1:1")
        ada.kill()
        self.assertIn(LEARNT, self.mia_says("send", link, "--wallet", "mia.bzw", *PASSWORD).stderr)
        self.wait_for(others[0], blocks=3)
        self.assertEqual(set(self.servers()), {url_of(ada), *urls})

    def test_a_server_that_is_another_nodes_does_not_count(self):
        self.found("ada", "ben", "cy", "dee")
        ada = self.start("ada")
        others = []
        for name in "ben", "cy", "dee":
            others.append(self.start(name, ada, *others, flags=("--wallets-url", url_of(ada))))
        wait_until(lambda: "single_server" in self.status(ada)[1], "the founder's server is the only one", poll=0.1)
        self.assertEqual(self.ask(ada, "getsigninginfo")["may_fail"], 0)
        self.assertIn("members cannot pay while 127.0.0.1 is off", bezant("status", "--data", ada.folder / "data").stdout)

    def test_an_admitted_machine_took_over_the_page_by_signing_its_url(self):
        self.found("ada")
        page = "http://127.0.0.1:1"
        ada = self.start("ada", flags=("--wallets-page", page))
        ben = self.start("ben", ada, flags=("--wallets-url", page))
        self.admit(ada, ben)
        wait_until(lambda: "silent" in str(self.ask(ada, "getsigninginfo")["servers"]), "the claim has been tried", poll=0.1)
        ben.stop()
        self.invitation(ada, url_of(self.start("ben", ada)))
        self.assertTrue(self.invitation(ada).startswith(page + "/#"))

    def test_links_name_the_clubs_page_and_no_loopback_beside_it(self):
        self.found("ada")
        ada = self.start("ada")
        ben = self.start("ben", ada, flags=("--wallets-page", url_of(ada)))
        own = ben.wait_for(r"For a newcomer while that server is off: (\S+)/#\S*servers=(\S+)")
        self.assertEqual((url_of(ben), f"http://{own[2]}"), (url_of(ada), url_of(ada)))
        self.invitation(ben, own[1])
        cy = self.start("cy", ada, flags=("--wallets-url", "https://127.0.0.1:1", "--wallets-page", "https://127.0.0.1:2"))
        self.wait_for(cy, state="up_to_date")
        self.assertRegex(self.invitation(cy), r"^https://127.0.0.1:2/#network=\w+&servers=https://127.0.0.1:1$")


if __name__ == "__main__":
    unittest.main()
