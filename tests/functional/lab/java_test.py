#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The starter for Java runs at once, and suffices for all stages."""
import json
import runpy
import shutil
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from changed_solution import IS_LONG, SOLUTIONS, init, seeds, stages_of  # noqa: E402
from command_test import ShellTest  # noqa: E402
from plumbing_test import STARTER, ReplayTest  # noqa: E402
from support.lab_programs import PATIENT  # noqa: E402

ED25519 = runpy.run_path(STARTER / "ed25519.py")
# It prints the value of an expression for each line.
PROBE = """
public class Node {
    static byte[] word(String line, int index) { return Plumbing.fromHex(line.split(",", -1)[index]); }
    public static void main(String[] arguments) {
        new java.io.BufferedReader(new java.io.InputStreamReader(System.in)).lines().forEach(line -> {
            try { System.out.println(Json.write(%s)); }
            catch (IllegalArgumentException refused) { System.out.println(Json.write("refused")); }
        });
    }
}
"""


def points_of_small_order():
    multiples = (ED25519["_powers"](y.to_bytes(32, "little")) for y in range(100))
    return sorted({ED25519["_encode"](ED25519["_combine"]((ED25519["ORDER"], each))) for each in multiples})


@unittest.skipUnless(IS_LONG, "`./check lab` installs a JDK, and sets BEZANT_LAB_LONG")
class JavaTest(ReplayTest, ShellTest):
    def java_node(self, text=None):
        """Builds the starter, with this text as its Node.java, and returns the node's command."""
        self.assertTrue(shutil.which("javac"), "install JDK 17 or later")
        folder = init(self.folder / "node", "java")
        if text:
            (folder / "Node.java").write_text(text)
        built = self.start("javac", "--release", "17", "-encoding", "ascii", "-Xlint:all", "-Werror", *folder.glob("*.java"))
        self.assertEqual(built.returncode, 0, built.stderr.decode())
        return ["java", "-cp", folder, "Node"]

    def values_of(self, expression, lines):
        result = self.start(*self.java_node(PROBE % expression), typed="".join(line + "\n" for line in lines).encode())
        self.assertEqual(result.returncode, 0, result.stderr.decode())
        return [json.loads(line) for line in result.stdout.splitlines()]

    def test_the_printed_commands_build_a_starter_that_has_no_answer_yet(self):
        commands = self.run_good("lab", "init", "Ann's node", "--language", "java").splitlines()[-2:]
        result = self.paste(" && ".join(commands).replace(" -- ", " --json --timeout 60 -- "))
        failure = json.loads(result.stdout)["stages"][0]["failure"]
        self.assertEqual(failure["name"], "not_written")
        self.assertIn("blockHash is not written yet", failure["log"])

    def test_the_starter_replays_a_file(self):
        self.assert_replays(self.java_node())

    def test_the_solution_passes(self):
        command = self.java_node((SOLUTIONS / "Node.java").read_text())
        for seed in seeds(3):
            stages = stages_of(command, seed, *PATIENT)
            self.assertEqual([each["status"] for each in stages], ["passed"] * 8, stages)

    def test_json_is_read_and_written_as_by_python(self):
        value = {"": [{}, [], None, True, False, -1, 2**63 - 1], "name": 'Zoë "\\/\b\f\n\r\t\0😀'}
        text = json.dumps(value)
        wrong = [text[:end] for end in range(len(text))] + [text + "x", "[1,]", "[1 2]", "1.5", r'"\x"', str(2**63)]
        self.assertEqual(self.values_of("Json.read(line)", [text, *wrong]), [value] + ["refused"] * len(wrong))

    def test_forgeries_are_false_without_an_exception(self):
        message = bytes(32)
        key, signature = ED25519["public_key"](bytes(32)), ED25519["sign"](bytes(32), message)
        second_form = (int.from_bytes(signature[32:], "little") + ED25519["ORDER"]).to_bytes(32, "little")
        forged = [(key, message, each) for each in (b"", signature + b"\0", b"\xff" * 64, signature[:32] + second_form)]
        forged += [(each, message, signature) for each in (b"", key + b"\0", b"\xff" * 32)]
        for position in range(96):
            both = bytearray(key + signature)
            both[position] ^= 0x80
            forged.append((both[:32], message, both[32:]))
        points = points_of_small_order()
        self.assertEqual(len(points), 8)
        # For such a key, this signature meets the equation of at least one message in eight.
        forged += [(each, bytes([i]), ED25519["BASE"] + (1).to_bytes(32, "little")) for each in points for i in range(64)]
        lines = [",".join(part.hex() for part in each) for each in [(key, message, signature), *forged]]
        verdicts = self.values_of("Ed25519.verify(word(line, 0), word(line, 1), word(line, 2))", lines)
        self.assertEqual(verdicts, [True] + [False] * len(forged))


if __name__ == "__main__":
    unittest.main()
