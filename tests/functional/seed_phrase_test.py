#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The seed phrase on its way from a new wallet to the user, and back."""
import errno
import os
import re
import subprocess
import sys
import unittest
from pathlib import Path

from support.program import ENVIRONMENT, TIMEOUT_SECONDS, ProgramTest

sys.path.append(str(Path(__file__).resolve().parents[1]))
from terminal import Terminal  # noqa: E402

LOCAL = "--network local --password-file password"
CREATE = f"wallet create my.bzw {LOCAL}"
FOUND = "network create club.toml --owner my.bzw=1000 --signer my.key --password-file password"


class SeedPhraseTest(ProgramTest):
    def setUp(self):
        super().setUp()
        (self.folder / "password").write_text("correct horse\n")

    def at_terminal(self, command, columns=80):
        terminal = Terminal(f'stty cols {columns}; "$BEZANT" {command}', self.folder, os.environ)
        self.addCleanup(terminal.close)
        return terminal

    def restored(self, text, is_typed):
        """Returns the first address of the wallet that this text restores."""
        if is_typed:
            terminal = self.at_terminal(f"wallet restore again.bzw {LOCAL}")
            terminal.answer("Seed phrase: ", text)
            terminal.finish()
        else:
            subprocess.run([os.environ["BEZANT"], "wallet", "restore", "again.bzw", *LOCAL.split()], cwd=self.folder,
                           input=text, text=True, stdout=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS, check=True)
        return self.address_of("again.bzw")

    def address_of(self, name):
        """Returns a wallet's next address, and removes the wallet."""
        address = self.run_good("wallet", "address", name)
        (self.folder / name).unlink()
        return address

    def test_no_terminal_cuts_a_word_in_two(self):
        for columns in (200, 80, 55, 40, 20):
            lines = self.at_terminal(f"{CREATE} --words 24 --gap-limit 30", columns).finish()
            self.assertLessEqual(max(map(len, lines)), min(columns, 80), lines)
            numbers, words = zip(*re.findall(r"(\d+)\. ([a-z]+)", "\n".join(lines)))
            self.assertEqual(list(map(int, numbers)), list(range(1, 25)))
            self.assertEqual(self.restored(" ".join(words), is_typed=True), self.address_of("my.bzw"))

    def test_no_line_of_a_new_club_is_wider_than_the_terminal(self):
        lines = self.at_terminal(FOUND).finish()
        self.assertLessEqual(max(map(len, lines)), 80, lines)
        self.assertRegex("\n".join(lines), r" 12\. [a-z]+\n")

    def test_a_pasted_grid_is_not_cut_after_its_first_row(self):
        for columns in (80, 20):
            sentences, grid, _ = "\n".join(self.at_terminal(f"{CREATE} --words 24", columns).finish()).split("\n\n")
            address = self.address_of("my.bzw")
            for text in (grid, f"\n{grid}", f"{sentences}\n\n{grid}"):
                self.assertEqual(self.restored(f"{text}\n", is_typed=True), address)
            self.assertEqual(self.restored(f"{sentences}\n\n{grid}", is_typed=False), address)

    def test_the_first_rows_of_a_grid_are_not_taken_for_another_wallet(self):
        words = ["abandon"] * 11 + ["about"]
        half = self.restored(" ".join(words), is_typed=False)
        words += ["abandon"] * 11 + ["almost"]
        grid = "".join(f"{number}. {word}" + " \n"[number % 4 == 0] for number, word in enumerate(words, 1))
        whole = self.restored(" ".join(words), is_typed=False)
        self.assertNotEqual(half, whole)
        self.assertEqual(self.restored(grid, is_typed=True), whole)

    def test_a_user_who_ends_her_line_halfway_learns_how_many_words_were_read(self):
        terminal = self.at_terminal(f"wallet restore again.bzw {LOCAL}")
        terminal.answer("Seed phrase: ", "abandon " * 11 + "about")
        self.assertIn("That is 12 words.", "\n".join(terminal.finish()))

    def test_a_script_gets_the_words_in_one_line(self):
        self.assertRegex(self.run_good(*CREATE.split()),
                         r"\Amy.bzw: a wallet on network local, account 0\nWrite this .* not shown again,\nand .* money.\n\n"
                         r"([a-z]+ ){11}[a-z]+\n\n\Z")

    def test_no_failure_leaves_a_wallet_whose_words_were_not_shown(self):
        reader, unread_pipe = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, unread_pipe)
        self.run_good("signers", "key", "my.key")
        before = set(self.folder.iterdir())
        broken_disk = {"LD_PRELOAD": os.environ["BEZANT_FAILING_DISK"], "BEZANT_FOLDER_SYNC_ERROR": str(errno.EIO)}
        with open("/dev/full", "wb") as full_disk:
            for command in (CREATE, FOUND):
                for output, variables in ((full_disk, {}), (unread_pipe, {}), (subprocess.DEVNULL, broken_disk)):
                    result = subprocess.run([os.environ["BEZANT"], *command.split()], cwd=self.folder, env=os.environ | variables,
                                            stdout=output, stderr=subprocess.PIPE, timeout=TIMEOUT_SECONDS, check=False)
                    self.assertEqual((result.returncode, set(self.folder.iterdir())), (ENVIRONMENT, before), result.stderr)


if __name__ == "__main__":
    unittest.main()
