#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Wrong flags, scenarios and networks, as people write them. Each is refused with an error that names its place and says
what to write instead."""
import os
import random
import re
import threading
import unittest

from support.program import CHECK_FAILED, ENVIRONMENT, INPUT, USAGE, ProgramTest, bezant

HEAD = 'name = "x"\nparticipants = 3\n'
RING = HEAD + '[topology]\ngenerator = "ring"\n'
FAULT = RING + '[[fault]]\nat = "5 s"\n'

# The text of a scenario, and what the error must contain.
SCENARIOS = [
    ("", "x.toml: topology: no network is given"),
    (HEAD, "x.toml: topology: no network is given"),
    ("name = 'x'\n[link\n", "x.toml:2: this is not TOML"),
    ("name = 'x'\nname = 'y'\n", "x.toml:2: this is not TOML"),
    ('participants = "ten"\n', "x.toml:1: wrong value for 'participants'"),
    ("participants = -5\n", "write a whole number from 2 to 100000"),
    ("participants = 99999999999999999999\n", "not representable in 64 bits"),
    ("link = 3\n", "x.toml:1: unknown key 'link'"),
    (RING + "[link]\nlatencey_min = '1 s'\n", "did you mean 'link.latency_min'?"),
    (RING + 'file = "a"\n', "x.toml:3: topology: both a generator and a file"),
    (HEAD + '[topology]\nfile = "gone.edges"\n', "there is no network file 'gone.edges'"),
    (RING + '[workload]\nkind = "stream"\n', "x.toml:6: workload.kind: the stream has no end"),
    (RING + "[mining]\nshares = [0.5, 0.2]\n", "x.toml:6: mining.shares: 2 shares for 3"),
    (RING + "[mining]\nshares = [0.5, 0.2, 0.2]\n", "x.toml:6: mining.shares: the shares add up to 0.9"),
    (RING + "[link]\nlatency_min = '1 s'\n", "x.toml:6: link.latency_min: it is above latency_max"),
    (RING + '[network]\nallocation = "0.000000001"\n', "x.toml:6: wrong value for 'network.allocation'"),
    (RING + '[network]\nallocation = 99999999999\n', 'from "0.00" to "21000000.00"'),
    (RING + "[attack]\nkind = 'forge'\nattacker = 9\n", "x.toml:7: attack.attacker: there is no participant 9"),
    (RING + "[attack]\nkind = 'forge'\nvictim = 0\n", "x.toml:7: attack.victim: the attacker is its own victim"),
    (FAULT + 'kind = "explode"\n', "x.toml:7: wrong value for 'fault.kind'"),
    (FAULT + 'kind = "crash"\n', "fault[0].participants: the fault affects no participant"),
    (FAULT + 'kind = "crash"\nparticipants = [7]\n', "x.toml:8: fault[0].participants: there is no participant 7"),
    (FAULT + 'kind = "heal"\n[[fault]]\nat = "6 s"\nkind = "crash"\nparticipants = [3]\n',
     "x.toml:11: fault[1].participants: there is no participant 3"),
    (FAULT + 'kind = "disconnect"\nparticipants = [0]\nneighbour = 9\n',
     "x.toml:9: fault[0].neighbour: there is no such participant"),
    (RING.replace("ring", "line") + '[[fault]]\nat = "5 s"\nkind = "disconnect"\nparticipants = [0]\nneighbour = 2\n',
     "x.toml:9: fault[0].neighbour: there is no link between participants 0 and 2"),
    ("fault = 3\n", "x.toml:1: 'fault' must be a list of tables"),
]

# Flags, and what the error must contain.
FLAGS = [
    (["--seed", "-1"], "--seed -1: wrong value for 'seed'"),
    (["--seed", ""], "write a whole number from 0 to"),
    (["--seed", "1e9"], "--seed 1e9: "),
    (["--seed", "99999999999999999999999"], "write a whole number from 0 to"),
    (["--participants", "0"], "--participants 0: "),
    (["--participants", "999999999"], "write a whole number from 2 to 100000"),
    (["--rounds", "-1"], "--rounds -1: "),
    (["--topology", ""], "topology: no network is given"),
    (["--topology", "regular:x"], "'x' is not a whole number"),
    (["--topology", "regular"], "write 'regular:8'"),
    (["--topology", "regular:3", "--participants", "5"], "15 is odd; change either by one"),
    (["--topology", "regular:99"], "use at most 9"),
    (["--pow", ""], 'write one of: "real" "sampled"'),
    (["--attack", "dubble-spend"], 'did you mean "double-spend"?'),
    (["--attack", "forge", "--set", "attack.attacker=99"], "--set attack.attacker=99: attack.attacker: there is no participant 99"),
    (["--set", ""], "this is not KEY=VALUE"),
    (["--set", "=3"], "this is not KEY=VALUE"),
    (["--set", "link.loss="], "write a number from 0 to 1"),
    (["--set", "link.loss=nan"], "write a number from 0 to 1"),
    (["--set", "mining.shares=[0.5]"], "1 share for 10 participants"),
    (["--set", "topology.generator=ring", "--set", "topology.file=a.edges"], "both a generator and a file"),
    (["--set", "link.latency_max=1ms"], "link.latency_min: it is above latency_max"),
    (["--seed", "3", "--topology", "ring:x"], "error: --topology ring:x: "),
    (["--seed"], "--seed needs a value"),
    (["--view", "--attack", "nosuch"], "--attack nosuch: "),
]

# The words of each command that needs arguments.
ARGUMENTS = {"replay": ["a"], "show": ["a"], "wallet create": ["a"], "wallet restore": ["a"], "wallet send": ["a", "1"],
             "wallet prepare": ["a", "1", "b"], "wallet verify-message": ["a", "b", "c"], "wallet address": ["a"],
             "wallet sign": ["a", "b", "c"], "network create": ["a.toml"], "club": ["a"]}

# Placeholders and flags for which any text is a right value.
ANY_TEXT = {"FILE", "FILE.html", "FOLDER", "HOST", "TEXT", "--rpc-host", "--make-user", "--name", "--run",
            "--not", "--was", "--dues-of", "--member"}

# Always the same, and no text from its first byte on: the errors below name line 1.
NOISE = b"\x89" + random.Random(1).randbytes(5000)


class WrongInputTest(ProgramTest):
    def test_scenarios(self):
        for text, message in SCENARIOS:
            with self.subTest(text):
                (self.folder / "x.toml").write_text(text)
                self.assert_refused(INPUT, message, "simulate", "x.toml")

    def test_flags(self):
        for flags, message in FLAGS:
            with self.subTest(flags):
                self.assert_refused(USAGE, message, "simulate", *flags)

    def flags_in_help(self, *command):
        """Yields command, flag and placeholder for each flag of a command and of those below it."""
        text = self.run_good("help", *command)
        for flag, placeholder in re.findall(r"^  (--[a-z-]+)(?: (\S+))?", text, re.MULTILINE):
            yield command, flag, placeholder
        commands = re.sub(r"\nArguments:\n(.+\n)*", "", text.partition("\nOptions:\n")[0])
        for name in re.findall(r"^  ([a-z][a-z-]*)  ", commands, re.MULTILINE):
            yield from self.flags_in_help(*command, name)

    def test_a_wrong_value_of_any_flag_is_a_usage_error_that_says_what_is_allowed(self):
        flags = [found for found in self.flags_in_help() if found[0] and ANY_TEXT.isdisjoint(found[1:])]
        self.assertGreater(len(flags), 100)
        for command, flag, placeholder in flags:
            is_number = placeholder in ("NUMBER", "PORT", "SECONDS", "THREADS")
            for value in ("nosuch", "-1", "nan", "9" * 30) if is_number else ("nosuch",):
                with self.subTest(command=command, flag=flag, value=value):
                    words = [*command, *ARGUMENTS.get(" ".join(command), []), f"{flag}={value}"]
                    result = bezant(*words, folder=self.folder, env={**os.environ, "BEZANT_DATA": "data"})
                    self.assertEqual(result.returncode, USAGE, result.stderr)
                    self.assertIn(f"bezant: error: {flag}", result.stderr)
                    self.assertRegex(result.stderr, r"\b(write|one of)\b")
                    if flag != "--rpc-user":  # its value may be a password
                        self.assertIn(value, result.stderr)

    def test_a_flag_is_blamed_only_if_the_file_is_good_without_it(self):
        (self.folder / "x.toml").write_text(FAULT + 'kind = "crash"\nparticipants = [2]\n')
        self.assert_refused(USAGE, "error: x.toml:", "simulate", "x.toml", "--participants", 2,
                            "--topology", "line")
        (self.folder / "x.toml").write_text(FAULT + 'kind = "crash"\nparticipants = [7]\n')
        self.assert_refused(INPUT, "error: x.toml:8: ", "simulate", "x.toml", "--seed", 2)
        self.assert_refused(USAGE, "1 share for", "sweep", "latency", "--set", "mining.shares=[0.5]")
        (self.folder / "plan.toml").write_text("seeds = 0\n")
        self.assert_refused(INPUT, "plan.toml:1: ", "sweep", "plan.toml", "--set", "link.loss=0.1")

    def test_a_pipe_is_read_once_also_if_its_content_is_wrong(self):
        pipe = self.folder / "pipe"
        os.mkfifo(pipe)
        for text, message, words in (
                (HEAD, "no network is given", ["simulate", "pipe", "--seed", 1]),
                ("0 0\n", "linked to itself", ["simulate", "--topology", "pipe"]),
                ("foo = 1\n", "unknown key 'foo'", ["simulate", "pipe", "--view"]),
                (RING + '[chaos]\nuntil = "5 s"\n', "real nodes cannot run", ["up", "pipe"])):
            with self.subTest(words):
                threading.Thread(target=pipe.write_text, args=[text], daemon=True).start()
                self.assert_refused(INPUT, message, *words)

    def test_an_empty_port_means_the_default(self):
        self.run_good("simulate", "--rounds", 1, "--view-port", "")

    def test_files_of_another_kind(self):
        (self.folder / "noise").write_bytes(NOISE)
        (self.folder / "folder").mkdir()
        self.assert_refused(INPUT, "noise:1: ", "simulate", "noise")
        self.assert_refused(INPUT, "noise:1: ", "simulate", "--topology", "noise")
        self.assert_refused(INPUT, "it is a folder", "simulate", "folder")
        self.assert_refused(INPUT, "it is a folder", "simulate", "--topology", "folder")
        self.assert_refused(INPUT, "there is no scenario or file ''", "simulate", "")
        self.assert_refused(INPUT, "there is no scenario or file 'gone.toml'", "simulate", "gone.toml")
        self.assert_refused(INPUT, "/dev/null is not a whole ledger file", "verify", "/dev/null")

    def test_toml_beyond_the_limits(self):
        key = "a." * 200_000 + "a"
        texts = [(f"{key} = 1", "more than 16 dotted parts"), (f"[{key}]", "more than 16 dotted parts"),
                 ("a = " + "[{a=" * 100_000, "nested more than 16 deep"), ("\n" * 3_000_000, "x.toml is larger than")]
        readers = [["simulate", "x.toml"], ["sweep", "x.toml"],
                   ["simulate", "--topology", "geographic", "--set", "topology.regions=x.toml"],
                   ["node", "--config", "x.toml", "--data", "node", "--no-listen", "--no-rpc"]]
        for text, message in texts:
            (self.folder / "x.toml").write_text(text)
            for reader in readers:
                with self.subTest(message=message, reader=reader):
                    self.assert_refused(INPUT, message, *reader)
        for command in (["simulate"], ["sweep", "latency"]):
            self.assert_refused(USAGE, "more than 16 dotted parts", *command, "--set", "a." * 60_000 + "a=1")

    def test_folders_that_cannot_be_created(self):
        (self.folder / "file").write_text("")
        closed = self.folder / "closed"
        closed.mkdir(mode=0o500)
        for place in ("file", "file/run", "/proc/run"):
            self.assert_refused(ENVIRONMENT, f"cannot make the folder {place}", "simulate", "--rounds", 1,
                                "--out", place)
        if os.geteuid() != 0:  # root may write anywhere
            self.assert_refused(ENVIRONMENT, "ermission denied", "simulate", "--rounds", 1, "--out",
                                "closed/run")

    def test_odd_arguments_do_not_crash(self):
        for arguments in ([""], ["--"], ["simulate", "--", "--seed"], ["simulate", "-s"], ["verify", ""],
                          ["completions", ""], ["man", "x"]):
            with self.subTest(arguments):
                result = bezant(*arguments, folder=self.folder)
                self.assertGreater(result.returncode, CHECK_FAILED)
                self.assertLessEqual(result.returncode, ENVIRONMENT)
                self.assertIn("bezant: error: ", result.stderr)


if __name__ == "__main__":
    unittest.main()
