#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Reads words and passwords from files in the encodings that editors use."""
import codecs
import os
import subprocess
import unittest

from support.program import GOOD, INPUT, TIMEOUT_SECONDS, ProgramTest

PASSWORD = "grüne Wiese 🐎"


class SavedTextTest(ProgramTest):
    def wallet(self, *arguments, text=b""):
        return subprocess.run([os.environ["BEZANT"], "wallet", *arguments], cwd=self.folder, input=text,
                              capture_output=True, timeout=TIMEOUT_SECONDS, check=False, start_new_session=True)

    def good(self, *arguments, **options):
        result = self.wallet(*arguments, **options)
        self.assertEqual(result.returncode, GOOD, result.stderr)
        return result.stdout.decode()

    def save_password(self, name, before, encoding, end="\r\n"):
        (self.folder / name).write_bytes(before + (PASSWORD + end + "not this").encode(encoding))

    def signs(self, wallet, password):
        address = self.good("address", wallet).strip()
        return self.wallet("sign-message", wallet, address, "x", "--password-file", password).returncode == GOOD

    def test_the_file_that_create_wrote_restores_the_wallet(self):
        self.save_password("plain", b"", "utf-8", "\n")
        kept = self.good("create", "my.bzw", "--password-file", "plain")
        saved = kept.replace("\n", "\r\n").encode("utf-16")
        self.good("restore", "again.bzw", "--password-file", "plain", text=saved)
        self.assertEqual(self.good("address", "again.bzw"), self.good("address", "my.bzw"))
        phrase = next(line for line in kept.splitlines() if len(line.split()) == 12 and line.islower() and "." not in line)
        wrong = kept.replace(phrase, " ".join([*phrase.split()[:4], "qqqq", *phrase.split()[5:]]))
        refused = self.wallet("restore", "wrong.bzw", "--password-file", "plain", text=wrong.encode())
        self.assertEqual(refused.returncode, INPUT)
        self.assertIn(b"word 5 is not in the word list", refused.stderr)

    def test_a_password_is_the_same_in_every_encoding(self):
        self.save_password("utf16", b"", "utf-16")
        self.good("create", "my.bzw", "--password-file", "utf16")
        for name, before, encoding in (("plain", b"", "utf-8"), ("marked", codecs.BOM_UTF8, "utf-8"),
                                       ("big", codecs.BOM_UTF16_BE, "utf-16-be")):
            self.save_password(name, before, encoding)
            self.assertTrue(self.signs("my.bzw", name), name)
        self.save_password("unmarked", b"", "utf-16-le")
        refused = self.wallet("create", "other.bzw", "--password-file", "unmarked")
        self.assertEqual((refused.returncode, b"unmarked:1: this text is not in UTF-8" in refused.stderr), (INPUT, True))

    def test_a_file_that_is_no_text_gives_the_password_that_a_release_made_of_it(self):
        (self.folder / "plain").write_text("k\ufffd\U0001f511\u0a41")
        self.good("create", "my.bzw", "--password-file", "plain")
        for order in "le", "be":
            (self.folder / "bytes").write_bytes("k\udc00\U0001f511\u0a41\nmore".encode(f"utf-16-{order}", "surrogatepass"))
            self.assertTrue(self.signs("my.bzw", "bytes"), order)

    def test_a_password_may_contain_a_byte_order_mark(self):
        """Wallets of programs that do not convert encodings have the mark as a part of the password."""
        self.save_password("marked", codecs.BOM_UTF8, "utf-8")
        self.save_password("marked_twice", codecs.BOM_UTF8 * 2, "utf-8")
        self.good("create", "my.bzw", "--password-file", "marked_twice")
        self.assertTrue(self.signs("my.bzw", "marked"))


if __name__ == "__main__":
    unittest.main()
