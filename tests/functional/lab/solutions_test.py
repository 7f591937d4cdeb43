#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The lab's starters run at once, its solutions pass, and so does other behaviour that the handout allows."""
import shutil
import statistics
import subprocess
import sys
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from changed_solution import IS_LONG, SOLUTIONS, init, python_node, seeds, stages_of, two_at_a_time  # noqa: E402
from support.program import SOURCE, ProgramTest  # noqa: E402

TARGET_SECONDS = 30
needs_cpp = unittest.skipUnless(shutil.which("make") and Path("/usr/include/nlohmann/json.hpp").exists(),
                                "needs Debian's packages make and nlohmann-json3-dev")


def unwritten(*methods):
    """Returns the changes that make these methods end the node."""
    return [(f"def {name}(self, event: Event) -> Answer:\n", f"def {name}(self, event):\n        raise SystemExit(1)\n")
            for name in methods]


# What a node may still lack at each stage.
UP_TO_5 = unwritten("on_connected", "on_get_block") + [("payments_left(self.tip, new) + self.mempool.payments", "[]")]
UP_TO_4 = UP_TO_5 + [('if block_hash(block["header"]) in self.chains:', "if False:"),
                     ('if block["header"]["previous"] not in self.chains:', "if False:"),
                     ('self.chains[block["header"]["previous"]]', "self.tip")]
UP_TO_3 = UP_TO_4 + unwritten("on_mine")
UP_TO_2 = UP_TO_3 + unwritten("on_block") + [("all(coins[name].mature_at <= height for name in names)", "True")]
UP_TO_1 = UP_TO_2 + unwritten("on_status", "on_payment", "on_pay")


class LabTest(ProgramTest):
    def assert_passes(self, command, seed, first=1, last=8):
        stages = stages_of(command, seed, "--stage", f"{first}-{last}")
        self.assertEqual([each for each in stages if each["status"] != "passed"], [], f"seed {seed}")
        self.assertEqual(len(stages), last - first + 1)

    def make(self, folder, *variables):
        return subprocess.run(["make", "-C", folder, *variables], capture_output=True, text=True, check=False)

    def cpp_node(self, source=None):
        """Builds the starter for C++, with this file as its node.cpp, and returns the node's command."""
        folder = init(self.folder / "node", "cpp")
        if source:
            shutil.copy(source, folder / "node.cpp")
        made = self.make(folder)
        self.assertEqual((made.returncode, made.stderr), (0, ""))
        return [folder / "node"]


class StartersTest(LabTest):
    def assert_has_no_answer_yet(self, command):
        first = stages_of(command, 1)[0]
        self.assertEqual((first["stage"], first["failure"]["name"]), (1, "not_written"))
        self.assertIn("block_hash is not written yet", first["failure"]["log"])

    def test_python_has_no_answer_yet(self):
        self.assert_has_no_answer_yet([sys.executable, "-S", init(self.folder / "node", "python") / "node.py"])

    @needs_cpp
    def test_cpp_has_no_answer_yet(self):
        self.assert_has_no_answer_yet(self.cpp_node())

    @needs_cpp
    def test_make_names_the_packages_of_a_missing_header(self):
        made = self.make(init(self.folder / "node", "cpp"), "CPPFLAGS=-nostdinc")
        self.assertNotEqual(made.returncode, 0)
        self.assertIn("apt install libsodium-dev nlohmann-json3-dev", made.stderr)


class Ed25519Test(unittest.TestCase):
    """The lab compares the starter's signatures with Bezant's. These are the inputs that a forger chooses."""

    def setUp(self):
        self.ed25519 = {}
        exec((SOURCE / "lab/python/ed25519.py").read_text(), self.ed25519)
        self.verify, self.message = self.ed25519["verify"], bytes(32)
        self.key, self.signature = self.ed25519["public_key"](bytes(32)), self.ed25519["sign"](bytes(32), self.message)

    def test_a_changed_byte_of_key_or_signature_is_refused(self):
        self.assertTrue(self.verify(self.key, self.message, self.signature))
        for position in range(96):
            both = bytearray(self.key + self.signature)
            both[position] ^= 0x80
            self.assertFalse(self.verify(bytes(both[:32]), self.message, bytes(both[32:])), position)

    def test_a_second_form_of_a_signature_is_refused(self):
        response = int.from_bytes(self.signature[32:], "little") + self.ed25519["ORDER"]
        self.assertFalse(self.verify(self.key, self.message, self.signature[:32] + response.to_bytes(32, "little")))

    def test_keys_of_small_order_sign_nothing(self):
        prime = self.ed25519["P"]
        points = [(y + sign).to_bytes(32, "little") for y in (0, 1, prime - 1, prime, prime + 1) for sign in (0, 2**255)]
        for key in points:
            for signature in [point + bytes(32) for point in points] + [self.ed25519["BASE"] + (1).to_bytes(32, "little")]:
                self.assertFalse(self.verify(key, self.message, signature), (key.hex(), signature.hex()))


class SolutionsTest(LabTest):
    def test_python_passes(self):
        command = python_node(self.folder / "node")

        def seconds_of(seed):
            start = time.monotonic()
            self.assert_passes(command, seed)
            return time.monotonic() - start

        seconds = two_at_a_time(seconds_of, seeds(20))
        print(f"The solution in Python on seeds 1 to {len(seconds)}: median {statistics.median(seconds):.1f} s, "
              f"greatest {max(seconds):.1f} s; the target is {TARGET_SECONDS} s", flush=True)

    @needs_cpp
    def test_cpp_passes(self):
        command = self.cpp_node(SOLUTIONS / "node.cpp")
        two_at_a_time(lambda seed: self.assert_passes(command, seed), seeds(3))

    def test_verify_accepts_the_ledger_of_ten_copies(self):
        self.run_good("lab", "test", "--stage", 7, "--seed", 1, "--ledger", "ledger.bzt", "--", *python_node(self.folder / "node"))
        self.run_good("verify", "ledger.bzt")


class OtherBehaviourTest(LabTest):
    def test_a_node_that_uses_every_freedom_passes(self):
        python, solution = python_node(self.folder / "node")
        command = [python, shutil.copy(Path(__file__).with_name("free_node.py"), solution.parent)]
        two_at_a_time(lambda seed: self.assert_passes(command, seed), seeds(3))

    def test_a_stage_needs_nothing_of_later_ones(self):
        for stage, changes in enumerate([UP_TO_1, UP_TO_2, UP_TO_3, UP_TO_4, UP_TO_5], 1):
            with self.subTest(stage=stage):
                command = python_node(self.folder / f"up-to-{stage}", changes)
                two_at_a_time(lambda seed: self.assert_passes(command, seed, 1 if IS_LONG else stage, stage), seeds(3))


if __name__ == "__main__":
    unittest.main()
