#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Files that released programs have written (tests/samples) open with their whole content."""
import itertools
import csv
import json
import os
import re
import shutil
import signal
import unittest
from decimal import Decimal

from support.light_wallets import PASSWORD, SERVING, invitation_of, payment_in, url_of
from support.nodes import Node, wait_until
from support.program import ENVIRONMENT, INPUT, SOURCE, ProgramTest, bezant
from support.wallet_nodes import STRANGER, rpc_result

SAMPLES = SOURCE / "tests/samples"
# Members that depend on the time of the call.
CHANGING = {"time_remaining"}


class Samples:
    """The tests for the samples of one release, which is `commit`."""

    def setUp(self):
        super().setUp()
        shutil.copytree(SAMPLES / self.commit, self.folder, dirs_exist_ok=True)
        self.data = self.folder / "data"
        (self.folder / "node").rename(self.data)
        for secret in (*self.data.glob("*.key"), self.folder / "wallet.bzw"):
            secret.chmod(0o600)  # git does not keep this
        self.expected = json.loads((self.folder / "expected.json").read_text())

    def start(self, wallet=None):
        """Starts a node on the sample, and waits until it has submitted its wallet's waiting payment again."""
        node = Node(self.folder, "--wallet", wallet or self.folder / "wallet.bzw", "--index", "--outbound", 0)
        self.addCleanup(node.stop, signal.SIGKILL)
        wait_until(lambda: self.call("getrawmempool"), "the waiting payment is in the mempool")
        return node

    def call(self, *words):
        named = ["--named"] if any("=" in str(word) for word in words) else []
        return rpc_result(self.run_good("rpc", "--data", self.data, "--wait", 60, *named, *words))

    def assert_contains(self, got, expected, place):
        """Checks that everything expected is there. Later releases may add members to objects."""
        if isinstance(expected, dict):
            for name in expected.keys() - CHANGING:
                self.assertIn(name, got, place)
                self.assert_contains(got[name], expected[name], f"{place}: {name}")
        elif isinstance(expected, list):
            self.assertEqual(len(got), len(expected), place)
            for number, (one, other) in enumerate(zip(got, expected)):
                self.assert_contains(one, other, f"{place}: {number}")
        else:
            self.assertEqual(got, expected, place)

    def expected_sweep(self, name):
        """The first release prints each mean and each end of an interval as a list of one number."""
        expected = self.expected[name]
        for cell in expected["cells"]:
            for measure in cell["measures"].values():
                measure.update({part: value[0] for part, value in measure.items() if isinstance(value, list)})
        return expected

    def test_the_store_is_intact(self):
        said = self.run_good("verify", self.data)
        self.assertIn(self.expected["calls"]["getbestblockhash"], said)
        self.assertIn("intact, from the first byte to the last", said)

    def test_a_node_gives_the_same_blocks_balances_history_and_index(self):
        node = self.start()
        calls = self.expected["calls"]
        for words, answer in calls.items():
            self.assert_contains(self.call(*words.split()), rpc_result(answer), words)
        self.assertEqual(node.stop(), 0)
        self.start()
        for words in calls.keys() - {"getnewaddress"}:
            self.assert_contains(self.call(*words.split()), rpc_result(calls[words]), f"{words} after a restart")

    def test_the_import_of_the_wallet_can_end_at_any_write(self):
        """A node whose disk is full ends at once, as if it were killed."""
        home = self.folder / "wallet"
        for writes in itertools.count(step=max(1, 700 // int(os.environ.get("BEZANT_SEEDS", 100)))):
            shutil.rmtree(home, ignore_errors=True)
            shutil.rmtree(self.data / "store")
            shutil.copytree(SAMPLES / self.commit / "node/store", self.data / "store")
            home.mkdir()
            wallet = shutil.copy(self.folder / "wallet.bzw", home)
            full = {"LD_PRELOAD": os.environ["BEZANT_FAILING_DISK"], "BEZANT_FULL_FOLDER": str(home),
                    "BEZANT_FULL_AFTER": str(writes)}
            node = Node(self.folder, "--wallet", wallet, "--log", "debug", waits=False, env=os.environ | full)
            self.addCleanup(node.stop, signal.SIGKILL)
            wait_until(lambda: node.process.poll() is not None or self.waiting_payment() in node.log(), "the import")
            ended = node.process.poll()
            node.kill()
            node = self.start(wallet)
            for words in ("getbalances", "listtransactions count=100"):
                expected = rpc_result(self.expected["calls"][words])
                self.assert_contains(self.call(*words.split()), expected, f"{words} after {writes} writes")
            node.kill()
            if ended is None:
                break
            self.assertEqual(ended, ENVIRONMENT)
        self.assertGreater(writes, 20)

    def waiting_payment(self):
        return rpc_result(self.expected["calls"]["getrawmempool"])[0]

    def test_the_wallet_and_the_miner_key_can_spend(self):
        self.run_good("wallet", "create", "new.bzw", "--network", "local", "--password-file", "password")
        address = self.run_good("wallet", "address", "new.bzw").strip()
        node = self.start()
        self.run_good("wallet", "send", address, 25, "--data", self.data, "--password-file", "password")
        collected = self.call("collectrewards", address)
        self.assertEqual(collected["amount"] + collected["fee"], 10)
        self.call("generatetoaddress", 1, self.call("getnewaddress"))
        self.assertEqual(self.call("getrawmempool"), [])
        self.assertEqual(self.call("getaddressbalance", address)["balance"], 25 + collected["amount"])
        self.assertEqual(node.stop(), 0)
        self.run_good("verify", self.data)

    def test_the_ledger_file_has_the_same_tip_and_supply(self):
        said = self.run_good("verify", "ledger.bzt")
        facts = [line.strip() for line in self.expected["verify"] if not line.strip().startswith("checked")]
        for fact in facts:
            self.assertIn(fact.replace("sound,", "intact,"), said)  # the released word for the same verdict

    def test_the_record_opens_and_lists_all_its_events(self):
        """Today's participant decides differently than the one that made the record."""
        trace = bezant("replay", "peer.bzr", "--trace", folder=self.folder)
        self.assertIn("use that version", trace.stderr)
        self.assertEqual([int(line.split()[0]) for line in trace.stdout.splitlines() if line[0].isdigit()],
                         list(range(1, self.expected["replay"]["events"] + 1)))

    def test_sweeps_are_printed_reported_and_plotted_without_their_plans(self):
        for plan in self.folder.glob("*.toml"):
            plan.unlink()
        for name in ("small.sweep", "latency.sweep"):
            before = (self.folder / name / "results.sqlite").read_bytes()
            shown, expected = json.loads(self.run_good("sweep", "--show", name, "--json")), self.expected_sweep(name)
            self.assert_contains(shown, expected, name)
            self.assertEqual(list(shown["cells"][0]["measures"]), list(expected["cells"][0]["measures"]))
            text = self.run_good("sweep", "--show", name, "--report", "report.html", "--plot", "propagation.p50_ms.svg")
            measure = expected["cells"][0]["measures"]["propagation.p50_ms"]
            lines = text.partition("propagation.p50_ms\n")[2].splitlines()
            mean = lines[1][:lines[0].index("mean") + len("mean")].split()[-1]
            self.assertAlmostEqual(float(mean), measure["mean"], delta=(measure["high"] - measure["low"]) / 40)
            self.assertIn("runs of Bezant 0.1.0\n", text)
            self.assertIn(f">{mean}<", (self.folder / "report.html").read_text())
            self.assertIn("link.latency_max", (self.folder / "propagation.p50_ms.svg").read_text())
            self.assertEqual([path.read_bytes() for path in (self.folder / name).iterdir()], [before])

    def test_the_command_of_a_finished_sweep_prints_it_again(self):
        result = bezant("sweep", "small.sweep.toml", "--json", folder=self.folder)
        self.assertIn("nothing was run: small.sweep holds the finished runs of Bezant 0.1.0, and this is", result.stderr)
        printed, expected = json.loads(result.stdout), self.expected_sweep("small.sweep")
        self.assertEqual((printed["version"], printed["runs"]), ("0.1.0", expected["runs"]))
        self.assertIsNone(printed["cells"][0]["not_as_asked"], "that release did not compare its runs")
        for cell, old in zip(printed["cells"], expected["cells"], strict=True):
            for name, measure in old["measures"].items():
                self.assertAlmostEqual(cell["measures"][name]["mean"], measure["mean"])

    def test_another_plan_uses_no_run_of_a_sweep_and_keeps_its_results(self):
        before = self.run_good("sweep", "--show", "latency.sweep", "--json")
        result = bezant("sweep", "latency", "--seeds", 1, "--json", folder=self.folder)
        self.assertNotIn("already", result.stderr)
        self.assertNotEqual(json.loads(result.stdout)["version"], "0.1.0")
        self.assertEqual(self.run_good(*result.stderr.partition("kept: bezant ")[2].split()[:3], "--json"), before)


class Samples2439818(Samples, ProgramTest):
    commit = "2439818"


class Samples402c79f(Samples, ProgramTest):
    commit = "402c79f"

    def test_the_unsigned_payment_is_signed_and_accepted(self):
        self.run_good("wallet", "sign", "wallet.bzw", "payment.bzu", "signed.hex", "--yes", "--password-file", "password")
        self.start()
        txid = self.call("sendrawtransaction", (self.folder / "signed.hex").read_text().strip())
        self.assertIn(Decimal("2.5"), [output["value"] for output in self.call("getrawtransaction", txid, 1)["vout"]])


class ClubOfBecb13a(ProgramTest):
    """A network file, a store of version 2, a pool file and a wallet's database."""

    call, assert_contains = Samples.call, Samples.assert_contains

    def test_a_node_gives_the_same_answers_without_its_wallet_with_it_and_from_its_backup(self):
        shutil.copytree(SAMPLES / "becb13a", self.folder, dirs_exist_ok=True)
        self.data = (self.folder / "node").rename(self.folder / "data")
        for secret in self.data.glob("*.key"):
            secret.chmod(0o600)
        shutil.copy(self.folder / "wallet.bzw.db", self.folder / "copy.db")
        shutil.copy(self.folder / "wallet.bzw", self.folder / "again.bzw")
        self.run_good("wallet", "recover", "again.bzw", "copy.db")
        answers = list(json.loads((self.folder / "answers.json").read_text()).items())
        for wallet in None, "wallet.bzw", "wallet.bzw", "again.bzw":
            node = Node(self.folder, "--network", SAMPLES / "becb13a.toml", *(["--wallet", self.folder / wallet] if wallet else []))
            self.addCleanup(node.kill)
            for words, answer in answers if wallet else answers[:3]:
                expected = rpc_result(answer)
                if words.startswith("listtransactions"):
                    del expected[0]["time"]  # the waiting payment is dated in the future, and is seen now
                self.assert_contains(self.call(*words.removeprefix("--named").split()), expected, f"{wallet}: {words}")
            self.assertEqual(node.stop(), 0)
            self.assertNotRegex(node.log(), "warning +wallet(?! +an older program made)")
        self.assertIn("intact", self.run_good("verify", self.data))


class ClubOf28a4b0d(ProgramTest):
    """A network with the schedule realtime, light files, both kinds of backup, and links."""

    call, assert_contains = Samples.call, Samples.assert_contains

    def setUp(self):
        super().setUp()
        shutil.copytree(SAMPLES / "28a4b0d", self.folder, dirs_exist_ok=True)
        self.data = (self.folder / "node").rename(self.folder / "data")
        for secret in self.data.glob("*.key"):
            secret.chmod(0o600)
        self.answers, self.links = (json.loads((self.folder / f"{name}.json").read_text()) for name in ("answers", "links"))

    def start(self, *flags):
        node = Node(self.folder, "--network", self.folder / "club.toml", *SERVING, *flags)
        self.addCleanup(node.kill)
        self.call("uptime")
        return node

    def wallet(self, *words):
        """The exit code does not matter: the sample's server is gone, and its chain is old."""
        return bezant("wallet", *words, folder=self.folder)

    def assert_whole(self, released, now, key, comments):
        """The history has all that it had, and an idempotency key gives one of its old payments."""
        history = json.loads(self.wallet("history", "--json", *now).stdout)
        paid = [each for each in history if each["comment"] in comments]
        payee = paid[0]["counterparts"][0]
        again = self.wallet("send", payee["address"], payee["amount"], "--idempotency-key", key, *now, *PASSWORD)
        self.assertIn(payment_in(again), [each["txid"] for each in paid])
        # The wallet's other store may have a note where this one had none.
        expected = json.loads(json.dumps(self.answers[f"wallet history --json {released}"]),
                              object_hook=lambda members: {name: value for name, value in members.items() if value != ""})
        self.assert_contains(history, expected, released)

    def assert_wallets_are_whole(self):
        self.assert_whole("--wallet mia.bzw", ("--wallet", "mia.bzw"), "dues", ["Mia's dues"])
        self.assert_whole("--wallet ada.bzw", ("--wallet", "ada.bzw"), "rent", ["May", "June"])
        self.start("--wallet", self.folder / "ada.bzw")
        self.assert_whole("--data node", ("--data", self.data), "rent", ["May", "June"])

    def test_a_new_node_accepts_the_chain_with_the_same_work(self):
        self.assertIn("intact", self.run_good("verify", self.data))
        new = Node(self.folder / "new", "--network", self.folder / "club.toml", "--connect", self.start().address)
        self.addCleanup(new.kill)
        expected = self.answers["rpc --data node getblockchaininfo"]
        new.wait_for_height(expected["blocks"])
        self.data = new.folder / "data"
        for name in "bestblockhash", "chainwork":
            self.assertEqual(self.call("getblockchaininfo")[name], expected[name])

    def test_wallets_keep_history_notes_and_keys(self):
        self.assert_wallets_are_whole()

    def test_backups_bring_them_back(self):
        for file in self.folder.glob("*.bzw*"):
            file.unlink()
        for name in "ada", "mia":
            self.run_good("wallet", "recover", f"{name}.bzw", f"{name}.backup")
        self.assert_wallets_are_whole()

    def test_the_invitation_joins_and_an_open_link_is_paid_with_its_note(self):
        server = url_of(self.start("--wallet", self.folder / "ada.bzw"))
        invitation = f"{server}/#{self.links['invitation'].partition('#')[2]}"
        self.assertIn("on network club", self.run_good("wallet", "create", "cy.bzw", "--server", invitation, *PASSWORD))
        self.run_good("wallet", "send", self.links["ofTerminal"], "--data", self.data, *PASSWORD)
        self.call("generatetoaddress", 2, STRANGER)
        newest = json.loads(self.wallet("history", "--json", "--wallet", "mia.bzw", "--server", invitation).stdout)[0]
        self.assert_contains(newest, {"status": "confirmed", "addresses": [{"amount": 1.25, "label": "Grüße, 100 %"}]}, "newest")


class SignedClub(ProgramTest):
    """A copy of the club of `commit`, whose story is in tests/samples/README.md. Ada's node has the folder `node`."""

    commit = "50e74a1"
    assert_contains = Samples.assert_contains

    def setUp(self):
        super().setUp()
        # With their old times, the files of signers would be a restored backup, and no upgrade.
        shutil.copytree(SAMPLES / self.commit, self.folder, dirs_exist_ok=True, copy_function=shutil.copy)
        for secret in self.folder.rglob("*.key"):
            secret.chmod(0o600)
        self.answers, self.links = (json.loads((self.folder / f"{name}.json").read_text()) for name in ("answers", "links"))
        self.chain, self.keys = self.answers["chain"], self.answers["keys"]
        self.height = len(self.chain) - 1
        self.epoch = self.answers["rpc --data node getsigninginfo"]["epoch"]

    def start(self, name, *flags):
        """Starts a node on the folder NAME."""
        home = self.folder / f"{name}.home"  # for its log
        home.mkdir()
        (self.folder / name).mkdir(exist_ok=True)
        (home / "data").symlink_to(self.folder / name)
        node = Node(home, "--network", "club.toml", "--outbound", 0, "--no-advertise", *flags, cwd=self.folder)
        self.addCleanup(node.kill)
        return node

    def start_ada(self):
        node = self.start("node", "--sign", "ada.key", "--wallet", "ada.bzw", "--only-node", *SERVING)
        self.wait_for("node", state="up_to_date", stop="none")
        return node

    def call(self, name, *words):
        return rpc_result(self.run_good("rpc", "--data", name, "--wait", 60, *words))

    def json_of(self, words, *more):
        return json.loads(self.run_good(*words.split(), *more))

    def wait_for(self, name, **wanted):
        wait_until(lambda: wanted.items() <= self.call(name, "getsigninginfo").items(), f"{name}: {wanted}", poll=0.05)

    def block(self, name, height):
        return self.call(name, "getblock", self.call(name, "getblockhash", height))

    def accept(self, name):
        wait_until(lambda: bezant("signers", "accept", self.epoch, "--yes", "--data", name, folder=self.folder).returncode == 0,
                   "a peer offers the epoch", poll=0.05)
        self.wait_for(name, epoch=self.epoch, blocks=self.height, stop="none")


class SignersOf50e74a1(SignedClub):
    """Stores of version 3, the files of signers, and a ledger file of version 2."""

    def test_stores_ledger_file_and_proofs_verify(self):
        for name, height in ("node", self.height), ("ben", self.answers["heightOfBen"]):
            self.assertIn(self.chain[height]["hash"], self.run_good("verify", name))
        ledger = self.answers["show signed.bzt --json"]
        self.assertIn(ledger["tip"], self.run_good("verify", "signed.bzt"))
        self.assert_contains(self.json_of("show signed.bzt --json"), ledger, "signed.bzt")
        for proof in "conflict.bzc", "node/conflict.bzc":
            said = self.run_good("verify", proof)
            self.assertIn(self.chain[0]["hash"], said)
            self.assertEqual([name for name, key in self.keys.items() if key in said], ["ben"])

    def test_a_new_signer_catches_up_across_both_handovers_and_completes_the_third(self):
        ada = self.start_ada()
        info = self.call("node", "getsigninginfo")
        for name in "epoch_id", "signers", "key":
            self.assertEqual(info[name], self.answers["rpc --data node getsigninginfo"][name])
        self.assertIn("proof", info)
        self.start("cy", "--sign", "cy.key", "--connect", ada.address)
        self.accept("cy")
        for height, block in enumerate(self.chain):
            self.assert_contains(self.block("cy", height), block, f"block {height}")
        self.assertEqual(bezant("signers", "submit", "next.bzh", "--data", "node", folder=self.folder).returncode, INPUT)
        self.run_good("signers", "approve", "next.bzh", "cy.key", "--yes")
        self.run_good("signers", "submit", "next.bzh", "--data", "node")
        self.run_good("wallet", "send", STRANGER, 1, "--data", "node", *PASSWORD)
        self.wait_for("cy", blocks=self.height + 2)
        self.assertEqual(self.block("cy", self.height + 2)["signed_by"], [self.keys["ada"], self.keys["cy"]])
        self.assertEqual(ada.stop(), 0)
        self.run_good("verify", "node")

    def test_the_consent_lets_a_node_without_its_store_follow_the_forced_handover(self):
        (self.folder / "again").mkdir()
        shutil.copy(self.folder / "node/consent", self.folder / "again")
        self.start("again", "--connect", self.start_ada().address)
        self.wait_for("again", epoch=self.epoch, blocks=self.height)

    def test_a_record_keeps_a_lone_signer_with_an_old_store_from_signing_twice(self):
        ada, height = self.start_ada(), self.answers["heightOfBen"]
        self.start("ben", "--sign", "ben.key", "--only-node")
        self.wait_for("ben", stop="missing_blocks", blocks=height, signers=[self.keys["ben"]])
        self.assertNotEqual(bezant("signers", "resume", "--yes", "--data", "ben", folder=self.folder).returncode, 0)
        self.call("ben", "sendrawtransaction", self.call("node", "getrawtransaction", self.chain[height + 1]["tx"][1]))
        self.call("ben", "addnode", ada.address, "add")
        self.accept("ben")
        self.assertEqual(self.call("ben", "getbestblockhash"), self.chain[-1]["hash"])
        self.assertNotIn("proof", self.call("ben", "getsigninginfo"))

    def test_a_record_has_the_last_block_that_its_key_has_signed(self):
        (self.folder / "ben-earlier.votes").replace(self.folder / "ben.key.votes")
        height = self.answers["heightOfBen"] + 1
        self.start("ben", "--sign", "ben.key", "--only-node")
        self.wait_for("ben", stop="none", blocks=height)
        self.assert_contains(self.block("ben", height), self.chain[height], "the block of the record")


class WalletsOf50e74a1(SignedClub):
    """Light files of version 2, and databases with requests, paid tables and vouchers."""

    def remove_servers(self, wallet, *ports):
        """The wallet then knows only what is in its files, and asks nobody at the ports of the sample."""
        self.run_good("wallet", "servers", wallet, *(f"--remove=http://127.0.0.1:{port}" for port in ports))

    def assert_whole(self, wallet):
        for command in "statement", "requests":
            words = f"wallet {command} --json {wallet}"
            # A link names the server, and the program words the notes of new money.
            released = [{name: value for name, value in each.items()
                         if name != "link" and value not in ("as a first owner", "for making a block")}
                        for each in self.answers[words]]
            self.assert_contains(self.json_of(words), released, words)

    def assert_pays_nothing_twice(self, wallet, key, amount, note, table):
        paid, = (row["txid"] for row in self.answers[f"wallet statement --json {wallet}"] if row["note"] == note)
        again = self.json_of(f"wallet send {STRANGER} {amount} --idempotency-key {key} --json {wallet}", *PASSWORD)
        self.assertEqual(again["txid"], paid)
        # After a day the command doubts that this is a repeat, and after twenty days it refuses.
        repeat = bezant(*f"wallet send --table {table} --json {wallet}".split(), *PASSWORD, folder=self.folder)
        if repeat.returncode == 0:
            self.assertEqual(json.loads(repeat.stdout)["txids"], [])
        else:
            self.assertRegex(repeat.stderr, rf"{table}:2: this row was paid on .*\n.*--run|--despite old-run")

    def test_wallets_keep_their_records_and_pay_only_what_is_open(self):
        ada, mia, requests = "--data node", "--wallet mia.bzw", self.links["requests"]
        self.remove_servers("mia.bzw", 17435)
        known = json.loads(bezant("wallet", "history", "--json", "mia.bzw", folder=self.folder).stdout)  # it is not up to date
        self.assertEqual({(each["txid"], each["status"]) for each in known},
                         {(row["txid"], row["status"]) for row in self.answers[f"wallet statement --json {mia}"]})
        self.run_good("wallet", "servers", "mia.bzw", "--server", url_of(self.start_ada()))
        self.assert_pays_nothing_twice(ada, "rent", 3, "May", "refunds.csv")
        self.assert_pays_nothing_twice(mia, "stamps", 1, "Stamps", "gifts.csv")
        bezant("wallet", "send", requests["paidByMia"], *mia.split(), *PASSWORD, folder=self.folder)  # it must add no row
        for wallet in ada, mia:
            self.assert_whole(wallet)
        orders = ("openOfMia", ada, mia, 1.25), ("openOfAda", mia, ada, 6), ("standingOfAda", mia, ada, 18)
        for height, (name, payer, payee, received) in enumerate(orders, self.height + 1):
            self.run_good("wallet", "send", requests[name], *payer.split(), *PASSWORD)
            self.wait_for("node", blocks=height)
            listed = self.json_of(f"wallet requests --json {payee}")
            self.assertEqual([each["received"] for each in listed if each["address"] in requests[name]], [received])

    def test_the_issuer_knows_her_vouchers_and_takes_back_those_that_are_open(self):
        self.start_ada()
        issued = self.json_of("wallet vouchers members.csv --json --wallet ada.bzw", *PASSWORD)
        for each, name in zip(issued, ("usedByPhone", "openOfFirstEpoch", "openOfLastEpoch"), strict=True):
            self.assertEqual(*(re.search(r"voucher=\w+", link)[0] for link in (each["link"], self.links["vouchers"][name])))
        self.assertEqual(self.call("node", "getblockcount"), self.height)
        back = self.json_of("wallet take-back --all --json --wallet ada.bzw", *PASSWORD)
        self.assertEqual([(each["name"], each["amount"], each["taken_back"]) for each in back],
                         [("Zoë", 20, False), ("Jörg", 15, True), ("Lea", 12, True)])

    def test_a_wallet_that_a_conflict_has_stopped_keeps_the_proof_and_accepts_the_forced_handover(self):
        self.remove_servers("dee.bzw", 17435, 17436)
        self.run_good("signers", "show", "--wallet", "dee.bzw", "--proof", "dee.bzc")
        self.assertIn(self.keys["ben"], self.run_good("verify", "dee.bzc"))
        self.run_good("signers", "accept", invitation_of(self.start_ada()), "--wallet", "dee.bzw", "--yes")
        # Her payment in the other block is undone. With its key, she makes it exactly once on this chain.
        paid = self.json_of(f"wallet send {STRANGER} 3 --idempotency-key book --json --wallet dee.bzw", *PASSWORD)
        self.wait_for("node", blocks=self.height + 1)
        rows = self.json_of("wallet statement --json --wallet dee.bzw")
        self.assertEqual([(row["amount"], row["note"], row["status"]) for row in rows],
                         [("30.00", "welcome gift", "confirmed"), ("-3.00", "Book", "confirmed")])
        self.assertEqual(rows[1]["txid"], paid["txid"])


class SweepOfBecb13a(ProgramTest):
    def test_it_is_shown_with_its_theory_and_its_plan_and_claims_no_comparison(self):
        folder = shutil.copytree(SAMPLES / "becb13a/selfish.sweep", self.folder / "old")
        shown = json.loads(self.run_good("sweep", "--show", "old", "--json", "--report", "report.html"))
        rows = csv.DictReader((folder / "cells.csv").read_text().splitlines())
        for cell, row, theory in zip(shown["cells"], rows, (0.1297, 0.4837), strict=True):
            measure = cell["measures"][row["measure"]]
            for part in ("n", "mean", "low", "high"):
                self.assertEqual(measure[part], float(row[part]))
            self.assertAlmostEqual(measure["theory"], theory, places=4)  # the formula of Eyal and Sirer
            self.assertIsNone(cell["not_as_asked"])
        self.assertIn("attack.hash_share = [0.2, 0.4]", (self.folder / "report.html").read_text())


class AllSamples(unittest.TestCase):
    def test_every_folder_is_opened(self):
        self.assertEqual({path.parent.name for path in SAMPLES.glob("*/expected.json")},
                         {case.commit for case in Samples.__subclasses__()})


if __name__ == "__main__":
    unittest.main()
