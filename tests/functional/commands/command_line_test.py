#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What holds for every command, after clig.dev. The commands and their flags come from the program's own table, so a new one
is checked without a change here. If it has --json, `JsonTest` demands a line for it."""
import json
import os
import pty
import re
import subprocess
import sys
import unittest
from functools import cache
from pathlib import Path

sys.path += map(str, Path(__file__).resolve().parents[1:3])
from support.light_wallets import PASSWORD  # noqa: E402
from support.own_money import OwnMoneyTest  # noqa: E402
from support.program import GOOD, SOURCE, USAGE, ProgramTest, bezant  # noqa: E402
from terminal import next_output  # noqa: E402

# These run until Ctrl+C, print a document or a node's own JSON, or only write the files that their arguments name.
REPORT_NOTHING = {"class", "club", "node", "rpc", "config", "help", "man", "completions", "site", "lab site", "lab init"}
PARSER_TEXT = re.compile(r"is required|not expected|At Most|At least|Exactly \d| excludes | requires |Could not convert|"
                         r"Print this help|Display program|\(-\d+\)|errno|os error")


@cache
def commands():
    """The words of each command, those with subcommands included."""
    return [tuple(name.split()) for name in re.findall(r"^\.SH bezant (.+)$", bezant("man").stdout.replace("\\-", "-"), re.M)]


def leaves():
    return [command for command in commands() if not any(other[:-1] == command for other in commands())]


@cache
def help_of(command):
    return bezant("help", *command).stdout


def arguments_of(command):
    """The arguments in the line of usage. Optional ones have brackets."""
    return re.search(r"^Usage: .*\[OPTIONS\](.*)$", help_of(command), re.M)[1].split()


def flags_of(command):
    """Each flag with its placeholder, which may be empty, and its description."""
    found = re.findall(r"^  (--[a-z-]+)(?: (\S+))?(.*\n(?: {20}.*\n)*)", help_of(command), re.M)
    return {flag: (placeholder, " ".join(text.split())) for flag, placeholder, text in found}


def on_terminal(folder, *words):
    """Returns the exit code, and all that a terminal of 80 columns shows."""
    screen, terminal = pty.openpty()
    environment = {**os.environ, "HOME": str(folder), "COLUMNS": "80", "NO_COLOR": "1"}
    with subprocess.Popen([os.environ["BEZANT"], *map(str, words)], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                          stdout=terminal, stderr=terminal, start_new_session=True) as process:
        os.close(terminal)
        shown = b""
        while piece := next_output(screen):
            shown += piece
    os.close(screen)
    text = re.sub(r"\x1b\[[\d;]*[A-Za-z]", "", shown.decode())
    return process.returncode, "\n".join(line.rpartition("\r")[2] for line in text.split("\r\n"))


class ScreenTest(ProgramTest):
    def assert_readable(self, shown):
        """A line may be longer only for a link, an address or a path, which must stay whole."""
        self.assertNotRegex(shown, PARSER_TEXT)
        for line in shown.splitlines():
            self.assertTrue(len(line) <= 80 or max(map(len, line.split())) > 64, line)

    def assert_advice_in(self, shown):
        self.assert_readable(shown)
        self.assertRegex(shown, r"(?s)bezant: error: .*\n  \S", "a further line says what to do")

    def assert_advised(self, *words, code=None):
        returned, shown = on_terminal(self.folder, *words)
        self.assertIn(returned, [code] if code else range(1, 5), shown)
        self.assert_advice_in(shown)
        return " ".join(shown.split())


class TableTest(ScreenTest):
    def test_the_table_is_found(self):
        self.assertGreater(len(leaves()), 60)
        self.assertIn("--idempotency-key", flags_of(("wallet", "send")))

    def test_every_help_fits_and_has_an_example_whose_flags_exist(self):
        for command in [(), *commands()]:
            with self.subTest(command):
                self.assertLessEqual(max(map(len, help_of(command).splitlines())), 80)
                self.assertNotRegex(help_of(command), PARSER_TEXT)
                self.assertIn("\nExample: ", help_of(command))
                for words, flags in re.findall(r"bezant ((?:[a-z][a-z-]* )+)([^&;\n]*)", help_of(command).partition("Example")[2]):
                    named = max((each for each in commands() if tuple(words.split())[:len(each)] == each), key=len)
                    self.assertLessEqual(set(re.findall(r"--[a-z-]+", flags)), set(flags_of(named)))

    def test_a_command_that_needs_arguments_shows_its_help_without_any(self):
        needy = [each for each in [(), *commands()] if any(word[0] != "[" for word in arguments_of(each))]
        for command in [*needy, ("wallet", "send"), ("wallet", "take-back"), ("verify",), ("rpc",)]:
            with self.subTest(command):
                result = bezant(*command, folder=self.folder)
                self.assertEqual((result.returncode, result.stdout, result.stderr), (USAGE, "", help_of(command)))

    def test_whatever_reports_has_json(self):
        self.assertEqual({" ".join(each) for each in leaves() if "--json" not in flags_of(each)}, REPORT_NOTHING)

    def test_a_wrong_command_line_is_explained_in_our_words(self):
        for command in [(), *commands()]:
            needed = ["1" for word in arguments_of(command) if word[0] != "["] if command in leaves() else []
            lines = {"there is no flag -v": ["-v"], "there is no flag --nosuch": ["--nosuch"]}
            for flag, (placeholder, text) in flags_of(command).items():
                if placeholder:
                    lines[f"{flag} needs a value"] = [flag]
                if placeholder in ("FILE", "FOLDER", "TEXT") and "repeated" not in text:
                    lines[f"{flag} is given more than once"] = [f"{flag}=a.html", f"{flag}=b.html"]
            if len(needed) > 1:
                lines[f"'bezant {' '.join(command)}' needs "] = ["--json"]
            if command in leaves() and "..." not in "".join(arguments_of(command)):
                lines["error: "] = ["1"] * (len(arguments_of(command)) + 1)
            for message, words in lines.items():
                with self.subTest(command=command, words=words):
                    self.assertIn(message, self.assert_advised(*command, *words, code=USAGE))

    def test_flags_that_exclude_or_need_each_other_are_named(self):
        self.assertRegex(self.assert_advised("wallet", "history", "--csv", "--json"), "--csv cannot be used with --json")
        self.assertIn("add --table FILE", self.assert_advised("wallet", "send", "--again"))
        self.assertIn("'b' is one argument too many", self.assert_advised("replay", "a", "b"))
        self.assertIn("did you mean wallet balance?", self.assert_advised("balance"))
        self.assertIn("did you mean --version?", self.assert_advised("version"))

    def test_a_guessed_command_names_the_right_one(self):
        for typed, advice in (("stop", "bezant rpc stop"), ("node stop", "bezant rpc stop"), ("club stop", "bezant rpc stop"),
                              ("invite", "bezant status"), ("club invite", "bezant status"), ("wallet pay", "bezant wallet send"),
                              ("pay", "bezant wallet send"), ("signers list", "bezant signers show"),
                              ("wallet request 12,50", "--amount 12,50"), ("club chess --wallets-url=x", "-- --wallets-url"),
                              ("club chess --data x", "only the club's folder"), ("status a --data b", "leave one of them out")):
            with self.subTest(typed):
                self.assertIn(advice, " ".join(self.assert_advised(*typed.split(), code=USAGE).split()))
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_advice_on_guesses_names_only_commands_and_flags_that_exist(self):
        advised = re.findall(r"bezant((?: [a-z]+)+)[A-Z ]*(--[a-z]+)?", "".join(
            re.findall(r'"[^"]*[\':] ?bezant [^"]*"', (SOURCE / "src/cli/common/guessed_commands.cpp").read_text())))
        self.assertGreater(len(advised), 20)
        for words, flag in advised:
            command = tuple(words.removesuffix(" stop").split())
            self.assertIn(command, commands())
            self.assertIn(flag, ["", "--help", *flags_of(command)])

    def test_a_missing_or_foreign_file_and_a_missing_node_get_advice(self):
        for command in leaves():
            needed = [word for word in arguments_of(command) if word[0] != "["]
            if not needed and "--rpc-port" not in flags_of(command):
                continue
            for name in ("nowhere/missing", "foreign"):
                self.setUp()
                (self.folder / "foreign").write_bytes(b"\x89 no file of ours")
                with self.subTest(command=command, name=name):
                    code, shown = on_terminal(self.folder, *command, *([name] * len(needed) or ["--data", name]))
                    if code != GOOD:
                        self.assert_advice_in(shown)

    def test_the_tables_of_a_sweep_fit(self):
        shown = on_terminal(self.folder, "sweep", "selfish", "--grid=attack.hash_share=0.2,0.3", "--set=workload.blocks=1000")[1]
        self.assertIn("change", shown)
        self.assert_readable(shown)

    def test_a_stored_configuration_may_have_the_earlier_name_of_a_key(self):
        (self.folder / "node.toml").write_text('pool-size = "much"')
        self.assertIn("wrong value 'much'", self.assert_advised("node", "--config", "node.toml"))

    def test_a_wallet_for_main_is_not_made_in_silence(self):
        (self.folder / "password").write_text("correct horse")
        self.assertIn("add --network local", bezant("wallet", "create", "a.bzw", *PASSWORD, folder=self.folder).stderr)
        self.assertEqual(bezant("wallet", "create", "b.bzw", "--network", "main", *PASSWORD, folder=self.folder).stderr, "")


class JsonTest(OwnMoneyTest, ScreenTest):
    def life_of_a_club(self, run):
        """Gives `run` a line for each command. Returns nothing that depends on how `run` prints."""
        ada, node = ["ada/ada.bzw", *PASSWORD], ["--data", "ada/data"]
        mia, mia_address = ["mia.bzw", *PASSWORD], self.join("mia")
        self.write("name,amount", "Ben,5")
        run("wallet vouchers", *ada, "t.csv")
        run("wallet redeem", *mia, self.listed("ada/ada", "vouchers", "t.csv")[0]["link"])
        self.settle()
        run("wallet take-back", *ada, "--all")
        run("wallet name", *ada, "Mia", mia_address)
        run("wallet send", *ada, "Mia", 20, "--note", "a remark that is long enough to fill what is left of its line")
        paid = self.listed("ada/ada", "send", "Mia", 1)["txid"]
        self.settle()
        run("wallet comment", *mia, paid, "thanks")
        run("wallet refund", *mia, paid)
        run("wallet request", *mia, "--amount", 1)
        run("wallet withdraw", *mia, self.listed("mia", "requests")[0]["address"])
        self.wallet("ada/ada", "send", "Mia", 2)
        for line in (f"bar {self.join('bar')}", "register --yes --cash 5", "top-up Mia 1", "cash-box add 1", "report"):
            run("wallet " + line.split()[0], *ada, *line.split()[1:])
        run("wallet book", *ada, "charge", 1, "--member", "Mia")
        run("wallet cash-out", *ada, 1, "--no-wait")
        run("wallet journal", *ada)
        run("wallet zone", *ada)
        for command in ("balance", "history", "requests", "members", "rescan", "address", "merge"):
            self.settle()
            run(f"wallet {command}", *(ada if command == "members" else mia))
        self.settle()
        run("wallet prepare", *mia, self.join("ben"), 1, "pay.bzu")
        run("wallet sign", *mia, "pay.bzu", "pay.hex", "--yes")
        run("wallet submit", *mia, "pay.hex")
        run("wallet sign-message", *mia, mia_address, "hello")
        signature = self.listed("mia", "sign-message", mia_address, "hello")["signature"]
        run("wallet verify-message", mia_address, signature, "hello", "--network", "club.toml")
        run("wallet gap-limit", *mia, 500)
        run("wallet password", *mia, "--new-password-file", "password")
        for line in ("show mia.bzw", "servers mia.bzw", "export mia.bzw watch.bzw", "backup mia.bzw copy", "recover new.bzw copy"):
            run("wallet " + line.split()[0], *line.split()[1:])
        run("wallet create", "cy.bzw", "--server", self.invitation, *PASSWORD)
        run("network create", "other.toml", "--owner", "dee.bzw=5", "--signer", "dee.key", *PASSWORD)
        run("network show", "club.toml")
        self.join("nora")
        run("wallet take-over", "nora.bzw", *PASSWORD)
        run("wallet hand-over", *ada, self.listed("nora", "take-over")["code"], "--yes")
        run("status", *node)
        self.change_signers(run, node)

    def change_signers(self, run, node):
        run("signers key", "ben.key")
        run("signers show", "--wallet", "mia.bzw")
        for words in (["show"], ["add", "ben.key", "--yes"], ["remove", "ben.key", "--yes"], ["resume", "--yes"],
                      ["replace", "01234567", "ada/ada.key", "--yes"], ["admit", "0" * 16], ["drop", "0" * 16],
                      ["change", "next.bzh", "--signer", "ada/ada.key", "--signer", "ben.key"], ["renew", "--yes"],
                      ["force", "--signer", "ada/ada.key", "--yes"]):
            run("signers " + words[0], *words[1:], *node)
        run("signers approve", "next.bzh", "ben.key", "--yes")
        epoch = self.rpc("getsigninginfo")["epoch"]
        run("signers accept", epoch, "--yes", *node)
        run("signers accept", epoch, "--yes", "--wallet", "mia.bzw")
        run("signers return", "--yes", "--wallet", "mia.bzw")
        self.run_good("signers", "force", "--signer", "ada/ada.key", "--yes", *node)
        run("signers return", "--yes", *node)
        self.node.stop()
        run("verify", "ada/data")

    def test_json_is_all_that_a_command_prints_to_its_output(self):
        printed = {}

        def run(command, *words):
            printed[command] = json.loads(self.run_good(*command.split(), *words, "--json"))

        self.life_of_a_club(run)
        self.assertEqual(printed["verify"]["genesis"], printed["network show"]["genesis"])
        self.assertEqual(printed["verify"]["forced_epochs"], [printed["signers force"]["epoch"]])
        self.assertEqual(printed["signers approve"]["awaited"], [])
        dee, = printed["network create"]["wallets"]
        restored = subprocess.run([os.environ["BEZANT"], "wallet", "restore", "again.bzw", "--network", "other.toml", "--json",
                                   *PASSWORD], cwd=self.folder, input=dee["seed_phrase"], text=True, capture_output=True)
        self.assertEqual(json.loads(restored.stdout)["wallet"], "again.bzw")
        self.assertEqual(self.listed("again", "address")["address"], printed["network create"]["owners"][0]["address"])
        # These need a stuck payment, a running new signer or a simulation. Their own tests read their JSON.
        elsewhere = {"wallet restore", "wallet statement", "wallet bump", "wallet abandon", "signers submit", "simulate", "up",
                     "sweep", "show", "replay", "lab test", *(" ".join(each) for each in leaves() if each[0] == "bench")}
        self.assertEqual({*printed, *elsewhere, *REPORT_NOTHING}, {" ".join(each) for each in leaves()})

    def test_all_that_a_person_reads_fits_80_columns(self):
        def run(command, *words):
            code, shown = on_terminal(self.folder, *command.split(), *words)
            self.assertEqual(code, GOOD, shown)
            with self.subTest(command):
                self.assert_readable(shown)

        self.life_of_a_club(run)

    def test_send_says_each_thing_once_and_ends_with_finality(self):
        address = self.join("mia")
        for payer, payee, amount in (("ada/ada.bzw", address, "12.50"), ("mia.bzw", self.join("ben"), "3.25")):
            line = ["wallet", "send", payer, payee, amount, "--idempotency-key", "bill", *PASSWORD]
            shown = on_terminal(self.folder, *line)[1]
            self.assertEqual([shown.count(payee), shown.count(amount), shown.count("payment ")], [1, 1, 2], shown)
            self.assertEqual(shown.splitlines()[-1], "The payment is final.")
            self.assertRegex(on_terminal(self.folder, *line)[1], r"(?s)nothing more is paid\n.*\nThe payment is final.\n$")

    def test_send_does_not_call_a_payment_final_that_the_signers_have_not_signed(self):
        address = self.join("mia")
        self.wallet("ada/ada", "send", address, 5)
        self.node.stop()
        self.start(signs=False)
        for payer in ("ada/ada", "mia"):
            said = self.wallet(payer, "send", self.join(f"ben{len(payer)}"), 1, "--server", self.invitation).stderr.splitlines()
            self.assertIn("The payment is pending", said[-1])
            self.assertEqual(len(said), len(set(said)), f"the wait repeats no warning: {said}")
        self.assertIn("of change that is pending", bezant("status", "--data", "ada/data", folder=self.folder).stdout)

    def test_a_script_gets_the_receipt_and_the_id_before_any_wait(self):
        address = self.join("mia")
        paid = self.wallet("ada/ada", "send", address, 5)
        self.assertRegex(paid.stdout, rf"^5\.00 Pawn to {address}\npayment [0-9a-f]{{64}}\n$")
        self.assertNotIn("The payment is", self.wallet("ada/ada", "send", address, 5, "--json").stderr)

    def test_an_empty_name_of_a_wallet_does_not_give_the_address_of_another(self):
        self.assert_advised("wallet", "address", "", "--data", "ada/data", code=USAGE)

    def test_a_wrong_password_or_payee_gets_advice_and_no_error_number(self):
        (self.folder / "wrong").write_text("wrong")
        address = self.join("mia")
        self.rpc("walletlock")
        for words, advice in (([address, 1, "--password-file", "wrong"], "from the seed phrase"), ([address, 10**6], "balance"),
                              ([address[:-1], 1], "copy the whole address"), (["mia.bzw", 1], "wallet address mia.bzw")):
            self.assertIn(advice, self.assert_advised("wallet", "send", "--wallet", "ada/ada.bzw", *words))

    def test_the_address_of_a_running_node_needs_no_file(self):
        address = self.run_good("wallet", "address", "--data", "ada/data").strip()
        self.assertIs(self.rpc("getaddressinfo", address)["ismine"], True)


if __name__ == "__main__":
    unittest.main()
