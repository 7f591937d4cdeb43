#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The texts that the program prints about itself: version, help, manual page and completions."""
import json
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.program import SOURCE, USAGE, ProgramTest  # noqa: E402

COMMANDS = ("simulate", "site", "class", "lab", "sweep", "verify", "show", "network", "node", "replay", "rpc", "wallet",
            "completions", "man", "config", "help")

WALLET_COMMANDS = ("create", "restore", "show", "address", "export", "sign", "sign-message", "verify-message")


class TextsTest(ProgramTest):
    def test_version_is_the_project_s(self):
        version = re.search(r"VERSION (\d+\.\d+\.\d+)", (SOURCE / "CMakeLists.txt").read_text())[1]
        self.assertRegex(self.run_good("--version"),
                         rf"^bezant {version}\+([0-9a-f]{{10}}(\.changed\.[0-9a-f]{{6}})?|unknown)\n$")

    def test_results_name_the_version_that_the_program_prints(self):
        version = self.run_good("--version").split()[1]
        self.assertEqual(json.loads(self.run_good("simulate", "--json"))["version"], version)
        self.assertIn(f"Bezant {version}: ", self.run_good("simulate", "--report", "report.html"))
        self.assertIn(version, (self.folder / "report.html").read_text())

    def groups_in_help(self, *command):
        sections = re.findall(r"^(\S.*):\n(  [a-z].*\n(?:  .*\n)*)", self.run_good(*command, "--help"), re.MULTILINE)
        return {title: re.findall(r"^  (\S+)", lines, re.MULTILINE) for title, lines in sections}

    def test_help_begins_with_a_few_commands_and_groups_the_others_as_the_readme_does(self):
        doors = re.findall(r"^## (.+)", (SOURCE / "README.md").read_text(), re.MULTILINE)[:3]
        groups = self.groups_in_help()
        self.assertEqual(list(groups), ["Start here", *doors, "Get help"])
        self.assertEqual(groups["Start here"], ["simulate", "site", "sweep", "club", "status", "wallet"])
        for door, command in zip(doors, ("class", "verify", "node")):
            self.assertIn(command, groups[door])

    def test_help_lists_each_command_once(self):
        page = self.run_good("man").replace("\\-", "-")
        for command in ([], ["wallet"], ["lab"]):
            names = re.findall(rf"^\.SH {' '.join(['bezant', *command])} (\S+)$", page, re.MULTILINE)
            self.assertCountEqual(sum(self.groups_in_help(*command).values(), []), names)
        self.assertNotIn("Commands", self.groups_in_help("wallet"), "give each a group in src/cli/common/help_text.cpp")

    def test_the_help_of_signers_lists_only_what_a_club_needs(self):
        self.assertCountEqual(sum(self.groups_in_help("signers").values(), []),
                              "show add replace remove admit drop resume force accept return".split())
        self.assertIn("next.bzh", self.run_good("signers", "submit", "--help"))

    def test_help_explains_the_names_of_conditions_and_of_a_light_wallet_s_problems(self):
        problems, notes = " ".join(self.run_good("help", "status").split()).split("Notes:")
        self.assertEqual(problems.count("stalled:"), 1)
        self.assertIn("no_quorum: Too few signers are reachable", problems)
        self.assertIn("lone_signer: The club has one signer", notes)
        servers = " ".join(self.run_good("help", "wallet", "servers").split())
        for entry in ("silent: SERVER does not answer", "conflict: signers have signed two", "expired: a payment has waited"):
            self.assertIn(entry, servers)

    def test_help_is_a_command_too(self):
        for command in ([], ["node"], ["wallet"], ["wallet", "send"], ["bench", "sim"], ["help"]):
            self.assertEqual(self.run_good("help", *command), self.run_good(*command, "--help"))
        self.assert_refused(USAGE, "there is no command 'nosuch'\n  'bezant --help' lists the commands", "help", "nosuch")
        self.assert_refused(USAGE, "did you mean send?", "help", "wallet", "sned")
        self.assert_refused(USAGE, "'bezant node' has no command 'start'", "help", "node", "start")

    def test_color_works_and_texts_show_one_spelling(self):
        self.assertIn("\x1b[", self.run_good("simulate", "--rounds", 1, "--color", "always"))
        self.assertNotIn("\x1b[", self.run_good("simulate", "--rounds", 1, "--color", "never"))
        for words in (["help", "simulate"], ["man"], ["completions"]):
            self.assertEqual(set(re.findall(r"-(colou?r)\b", self.run_good(*words))), {"color"})

    def test_help_of_the_wallet_has_the_words_that_people_search_for(self):
        text = " ".join(self.run_good("help", "wallet").split())
        for word in ("mnemonic", "seed phrase", "watch-only"):
            self.assertIn(word, text)

    def test_manual_page_is_troff_of_all_commands(self):
        page = self.run_good("man")
        self.assertTrue(page.startswith(".TH BEZANT 1"))
        for command in COMMANDS:
            self.assertIn(f".SH bezant {command}\n", page)
        for command in WALLET_COMMANDS:
            self.assertIn(f".SH bezant wallet {command}\n".replace("-", "\\-"), page)

    def test_bash_completes_commands_and_flags(self):
        script = self.run_good("completions", "bash")
        probe = script + """
COMP_WORDS=(bezant sim); COMP_CWORD=1; _bezant; echo "${COMPREPLY[@]}"
COMP_WORDS=(bezant simulate --at); COMP_CWORD=2; _bezant; echo "${COMPREPLY[@]}"
COMP_WORDS=(bezant wallet res); COMP_CWORD=2; _bezant; echo "${COMPREPLY[@]}"
COMP_WORDS=(bezant wallet create --w); COMP_CWORD=3; _bezant; echo "${COMPREPLY[@]}"
"""
        result = subprocess.run(["bash", "-c", probe], capture_output=True, text=True, check=True)
        self.assertEqual(result.stdout.split("\n")[:4], ["simulate", "--attack", "restore rescan", "--wallet --words"])
        self.assertIn("bezant", self.run_good("completions", "zsh"))
        self.assert_refused(USAGE, "shell", "completions", "tcsh")

    @unittest.skipUnless(shutil.which("fish"), "needs fish")
    def test_fish_completes_commands_and_flags(self):
        (self.folder / "bezant.fish").write_text(self.run_good("completions", "fish"))
        for typed, completed in (("bezant sim", "simulate"), ("bezant simulate --at", "--attack"),
                                 ("bezant wallet rest", "restore"), ("bezant wallet create --wo", "--words"),
                                 ("bezant veri", "verify")):
            probe = f"source bezant.fish; complete --do-complete '{typed}'"
            result = subprocess.run(["fish", "--no-config", "--command", probe], cwd=self.folder, capture_output=True,
                                    text=True, check=True, env={**os.environ, "HOME": str(self.folder)})
            self.assertEqual(result.stderr, "")
            # Fish 4 adds words that have the typed letters somewhere inside.
            offered = [line.split("\t")[0] for line in result.stdout.splitlines()]
            self.assertEqual([word for word in offered if word.startswith(typed.split()[-1])], [completed])


if __name__ == "__main__":
    unittest.main()
