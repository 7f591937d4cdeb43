#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant lab test` names what goes wrong in a beginner's program, and leaves no process behind."""
import json
import os
import signal
import sys
import time
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.lab_programs import NODE, PATIENT, LabProgramTest  # noqa: E402
from support.nodes import PATIENCE_SECONDS, wait_until  # noqa: E402
from support.program import CHECK_FAILED, ENVIRONMENT, GOOD  # noqa: E402

HASTY = ("--timeout", 1)
ANSWER = 'json.dumps({"number": json.loads(line)["number"]})'
# It has a child, and both ignore what signals they can.
STUBBORN = """
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.SIG_IGN)
    input()
    if os.fork() == 0:
        with open("pids", "a") as pids:
            print(os.getpid(), file=pids)
        open("ready", "w").close()
    time.sleep(600)
"""
IN_A_SHELL = ("sh", "-c", '"$@"; exit', "sh", *NODE)


class MistakesTest(LabProgramTest):
    def assert_mistake(self, name, code, *flags, stage=1, **options):
        self.write_node(code)
        failure = self.results(CHECK_FAILED, "--stage", stage, *flags, **options)["stages"][0]["failure"]
        self.assertEqual(failure["name"], name, failure)
        return failure

    def test_an_exception_is_shown_with_its_traceback(self):
        failure = self.assert_mistake("crashed", 'json.loads(input())["nonsense"]', *PATIENT)
        self.assertIn("exit code 1", failure["what"])
        self.assertEqual(failure["log"][-1], "KeyError: 'nonsense'")

    def test_a_deep_trace_of_java_keeps_the_name_of_its_exception(self):
        name = 'Exception in thread "main" java.lang.StackOverflowError'
        frame = "    at Node.height(Node.java:7)"
        for frames, later, expected in ((19, 0, [name] + 19 * [frame]), (20, 0, [name] + 20 * [frame]),
                                        (1024, 0, [name, "    ..."] + 20 * [frame]), (1024, 20, 20 * ["later"])):
            log = "\n".join(["earlier", name] + frames * ["\t" + frame.strip()] + later * ["later"])
            self.assertEqual(self.assert_mistake("crashed", f"sys.exit({log!r})", *PATIENT)["log"], expected)

    def test_a_signal_is_named(self):
        code = "import resource; resource.setrlimit(resource.RLIMIT_CORE, (0, 0)); os.kill(os.getpid(), signal.SIGSEGV)"
        self.assertIn("SIGSEGV", self.assert_mistake("crashed", code, *PATIENT)["what"])

    def test_a_crash_is_seen_although_a_child_keeps_the_pipes(self):
        self.assert_mistake("crashed", """
            child = os.fork()
            if child == 0:
                time.sleep(600)
            with open("pids", "a") as pids:
                print(child, file=pids)
            sys.exit(3)
        """, *PATIENT)

    def test_signals_that_the_lab_ignores_reach_the_node(self):
        def ignore():
            signal.signal(signal.SIGTERM, signal.SIG_IGN)
            signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        failure = self.assert_mistake("crashed", "os.kill(os.getpid(), signal.SIGTERM)", *PATIENT, preexec_fn=ignore)
        self.assertIn("SIGTERM", failure["what"])

    def test_only_one_line_is_handled(self):
        self.assert_mistake("exited", f"line = input(); print({ANSWER})", *PATIENT)

    def test_nothing_is_read(self):
        self.assertIn("first event", self.assert_mistake("exited", "os.close(0)", *PATIENT)["what"])

    def test_the_answer_is_not_flushed(self):
        self.assertIn("flush=True", self.assert_mistake("not_flushed", f"for line in sys.stdin: print({ANSWER})", *HASTY)["rule"])

    def test_all_input_is_read_first(self):
        self.assert_mistake("not_flushed", f"for line in sys.stdin.readlines(): print({ANSWER}, flush=True)", *HASTY)

    def test_the_line_has_no_end(self):
        self.assert_mistake("no_line_end", f'for line in sys.stdin: print({ANSWER}, end="", flush=True)', *HASTY)
        self.assert_mistake("no_line_end", f'line = input(); print({ANSWER}, end="")', *PATIENT)

    def test_there_is_no_answer(self):
        failure = self.assert_mistake("no_answer", "while True: input()", *HASTY)
        self.assertEqual(failure["log"], [], "the error at the end of the input is not the mistake")

    def test_a_loop_never_ends(self):
        failure = self.assert_mistake("endless_loop", "while True: pass", *HASTY)
        self.assertIn("not even read", failure["what"])
        self.assertIn("--timeout 1 -- ", failure["again"])

    def test_a_loop_logs_without_end(self):
        log = self.assert_mistake("endless_loop", 'while True: os.write(2, b"again\\n" * 999)', *HASTY)["log"]
        self.assertLessEqual(len(log), 21)

    def test_a_node_stops_reading_in_a_long_event(self):
        """It has the default time."""
        failure = self.assert_mistake("endless_loop", """
            import fcntl
            fcntl.fcntl(0, fcntl.F_SETPIPE_SZ, 4096)
            def lines():
                while (piece := os.read(0, 4096)).endswith(b"\\n"):
                    yield piece.decode()
                time.sleep(600)
            sys.stdin = lines()
            solve()
        """, stage=2)
        self.assertIn("within 5 s", failure["what"])

    def test_output_floods(self):
        for piece, words in ((r'b"x" * 9999', "more than 4 MB"), (r'b"\n"', "blank"), (r'b" " * 9999 + b"\n"', "blank")):
            self.assertIn(words, self.assert_mistake("flood", f"while True: os.write(1, {piece})", *PATIENT)["what"])

    def test_debugging_text_is_quoted(self):
        for code in ('print("got here", flush=True); solve()', 'while True: print("got here")'):
            self.write_node(code)
            self.assertIn("got here", self.results(CHECK_FAILED, "--stage", 1, *PATIENT)["stages"][0]["failure"]["what"])

    def test_any_bytes_stay_harmless(self):
        self.write_node(r"""
            nasty = b"\x1b[2J\x07\x00\r\xff\xc2\x9b\xef\xbf\xbf\xe2\x80\xae]]><a&\"\xc3\xa4"
            os.write(2, nasty + b"\n" + "ä".encode() * 9999 + b"\nx" + "ä".encode() * 9999)
            os.write(1, nasty + b"\n")
            time.sleep(600)
        """)
        flags = ("--stage", 1, *PATIENT, "--junit", "junit.xml", "--gradescope", "results.json")
        shown = self.lab(*flags, "--verbose", text=False)
        failure = self.results(CHECK_FAILED, *flags)["stages"][0]["failure"]
        texts = [shown.stdout.decode(), shown.stderr.decode(), failure["what"] + "".join(failure["log"]),
                 ElementTree.parse(self.folder / "junit.xml").find(".//failure").text,
                 json.loads((self.folder / "results.json").read_text())["tests"][0]["output"]]
        for text in texts:
            self.assertTrue(text.replace("\n", "").isprintable(), ascii(text))
            self.assertIn(r'\x1b[2J\x07\x00\x0d\xff\xc2\x9b\xef\xbf\xbf\xe2\x80\xae]]><a&"ä', text)
        self.assertEqual(failure["log"][1:], ["ä" * 150 + "...", "x" + "ä" * 149 + "..."])


class ToleranceTest(LabProgramTest):
    def test_crlf_passes_with_one_note(self):
        self.write_node('sys.stdout.reconfigure(newline="\\r\\n", encoding="utf-8-sig"); print(" "); solve()')
        self.assertEqual([note["name"] for note in self.results(GOOD, "--stage", 1, *PATIENT)["notes"]], ["crlf"])
        self.assertEqual(self.lab("--stage", "1-2", *PATIENT).stdout.count("CRLF"), 1)

    def test_a_huge_log_neither_blocks_nor_fills_memory(self):
        self.write_node("""
            for _ in range(1000):
                os.write(2, b"x" * 1_000_000)
            with open(f"/proc/{os.getppid()}/status") as status, open("memory", "w") as memory:
                memory.write(status.read().split("VmHWM:")[1].split()[0])
            solve()
        """)
        self.assertEqual(self.results(GOOD, "--stage", 1, "--timeout", 200)["notes"], [])
        self.assertLess(int((self.folder / "memory").read_text()), 700_000, "kB")

    def test_an_event_may_be_larger_than_the_pipe(self):
        self.write_node("import fcntl; fcntl.fcntl(0, fcntl.F_SETPIPE_SZ, 4096); solve()")
        self.results(GOOD, "--stage", 2, *PATIENT)

    def test_the_time_does_not_run_while_the_lab_is_stopped(self):
        self.write_node("""
            input()
            open("ready", "w").close()
            while not os.path.exists("go"):
                time.sleep(0.01)
            sys.exit(3)
        """)
        lab = self.start_lab("--stage", 1, "--json", "--timeout", 3)
        wait_until((self.folder / "ready").exists, "the node has its event")
        lab.send_signal(signal.SIGSTOP)
        time.sleep(3)
        lab.send_signal(signal.SIGCONT)
        time.sleep(0.1)
        (self.folder / "go").touch()
        self.assertEqual(json.load(lab.stdout)["stages"][0]["failure"]["name"], "crashed")


class LeftoversTest(LabProgramTest):
    """After each test, tearDown checks the recorded processes."""

    def test_children_end_after_a_timeout(self):
        self.write_node(STUBBORN)
        self.results(CHECK_FAILED, "--stage", 1, *HASTY, command=IN_A_SHELL)

    def end_lab(self, number, command):
        self.write_node(STUBBORN)
        lab = self.start_lab(*PATIENT, command=command)
        wait_until((self.folder / "ready").exists, "the node has a child")
        self.assertGreaterEqual(len(self.recorded()), 3)
        os.killpg(lab.pid, number)
        self.assertEqual(lab.wait(PATIENCE_SECONDS), -number)

    def test_children_end_after_ctrl_c(self):
        self.end_lab(signal.SIGINT, IN_A_SHELL)

    def test_children_end_after_the_lab_is_killed(self):
        self.end_lab(signal.SIGKILL, IN_A_SHELL)

    def test_a_wrapper_with_a_process_group_of_its_own_ends(self):
        self.end_lab(signal.SIGKILL, ("timeout", "600", *NODE))


class StartTest(LabProgramTest):
    def test_a_command_that_cannot_start_gets_advice(self):
        for name, text, mode in (("node.py", "print()\n", 0o644), ("windows", "#!/bin/sh\r\n", 0o755), ("bare", "echo\n", 0o755),
                                 ("lost", "#!/no/such/python\n", 0o755), ("closed", "#!/bin/sh\n", 0o644)):
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(mode)
        for word, advice in (("node.py", "-- python3 node.py"), ("./node.py", "-- python3 ./node.py"), ("./windows", "CRLF"),
                             ("windows", "-- ./windows"), ("./bare", "#!"), ("./lost", "#!/no/such/python"),
                             ("./closed", "chmod +x"), ("./missing", "build it"), ("no-such-python", "install it"),
                             ("python3 node.py", "quotes"), ("DEBUG=1", "env DEBUG=1"), ("./", "folder"), ("", "cannot start ''")):
            with self.subTest(word):
                self.assert_refused(ENVIRONMENT, advice, "lab", "test", "--", word)


if __name__ == "__main__":
    unittest.main()
