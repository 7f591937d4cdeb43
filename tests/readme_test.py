#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Follows README.md like new users. Each begins at another section, in a copy of the project in which nothing is built, and
goes on to the page in a browser. They share only the compiler cache. tests/documents.py explains how output is compared.

The commands take their usual ports, so no class and no node may run on this machine meanwhile.
"""
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from documents import Command, commands_of
from project_copy import ROOT, copy_project
from terminal import Terminal


def sections_of(name: str) -> dict[str, list[Command]]:
    """The commands below each heading of a document."""
    sections = re.split(r"^##? ", (ROOT / name).read_text(), flags=re.MULTILINE)[1:]
    return {section.splitlines()[0]: commands_of(section, marks=("console", "sh")) for section in sections}


README = sections_of("README.md")
RUN, RUN_WITH_VIEW, *_, SET_PATH = README["Bezant"]
PASSWORD = "correct horse"


class NewUser(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.project = self.home / "bezant"
        self.project.mkdir()
        copy_project(self.project)
        self.environment = {"HOME": str(self.home), "PATH": "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin", "COLUMNS": "80",
                            "TERM": "xterm", "LANG": "C.UTF-8"}
        self.environment |= {name: value for name, value in os.environ.items() if name.startswith(("CCACHE_", "NODE_EXTRA_CA"))}
        if shutil.which("ccache"):
            self.environment["CCACHE_DIR"] = subprocess.check_output(["ccache", "--get-config", "cache_dir"], text=True).strip()

    def start(self, command: str, environment: dict[str, str] | None = None) -> Terminal:
        terminal = Terminal(f"{SET_PATH.text}\n{command}", self.project, environment or self.environment)
        self.addCleanup(terminal.close)
        return terminal

    def paste(self, commands: list[Command]) -> None:
        for command in commands:
            terminal = self.start(command.text)
            if missing := command.mismatch(terminal.finish()):
                raise terminal.failure(f"the README shows {missing!r}")

    def visit(self, visitor: str, address: str) -> Terminal:
        """Opens the address in a browser, which reaches this machine only by loopback."""
        local = re.sub(r"^http://[^/]+:", "http://127.0.0.1:", address)
        return self.start('"$TESTS/run" "$TESTS/browser/first_visit.ts"',
                          {**os.environ, "TESTS": str(ROOT / "page/test"), "VISITOR": visitor, "ADDRESS": local})

    def found_a_club(self) -> None:
        """Types the commands of a founder, and lets a member see the payment in a browser."""
        guide = sections_of("docs/start-network.md")
        found, status, send = (command.text for command in guide["Found a club"] + guide["Without a printer"])
        club = self.start(found)
        for question, answer in (("or an invitation: ", "Chess Club"), ("Pawn: ", "Pawn"), ("Found it", "y"),
                                 ("New password: ", PASSWORD), ("Repeat the new password: ", PASSWORD), ("seed phrase down: ", ""),
                                 ("Enter for none: ", "")):
            club.answer(question, answer)
        invitation, below = club.wait_for(r"Invitation for wallets: (\S+)\n(.+)\n").groups()
        self.assertIn("█", below)
        member = self.visit("member", invitation)
        sending = self.start(send.replace("ADDRESS", member.wait_for(r"to=(\w+)&")[1]))
        sending.answer("Password: ", PASSWORD)
        sending.finish()
        member.finish()
        self.assertIn("All is well.", self.start(status).finish())


class Doors(NewUser):
    def test_a_visitor_sees_ten_agree(self) -> None:
        self.assertIn("10 of 10 agree", "\n".join(self.start(RUN.text).finish()))
        self.visit("watcher", self.start(RUN_WITH_VIEW.text).wait_for(r"(http://\S+)\s")[1]).finish()

    def test_a_teacher_gets_site_and_lab(self) -> None:
        self.paste(README["Teach and learn"])
        self.visit("watcher", (self.project / "bezant.html").as_uri()).finish()

    def test_a_student_joins_a_class(self) -> None:
        teacher = self.start("bezant class")
        self.visit("student", teacher.wait_for(r"Students open (\S+) and type the code (\w+)\W").expand(r"\1#\2")).finish()
        self.visit("teacher", teacher.wait_for(r"shows the network at (\S+)\s")[1]).finish()

    def test_a_researcher_gets_a_report(self) -> None:
        self.paste(README["Do research"])
        self.start("bezant sweep --show selfish.sweep --report report.html").finish()
        self.visit("researcher", (self.project / "report.html").as_uri()).finish()

    def test_the_invitation_of_a_founder_leads_to_a_wallet(self) -> None:
        self.paste(README["Run a network"])
        self.found_a_club()
        self.assertFalse((self.project / "build/release").exists(), "a club needs only the quick build")
        secrets = [f"chess/{name}" for name in ("wallet.bzw", "wallet.bzw.db", "signer.key", "identity.key", ".cookie")]
        self.assertEqual([name for name in secrets if (self.project / name).exists()], secrets)
        ignored = subprocess.run(["git", "check-ignore", *secrets], cwd=ROOT, text=True, stdout=subprocess.PIPE).stdout
        self.assertEqual(ignored.split(), secrets, "a founder who works in the clone cannot commit the club's keys")

    def test_no_other_section_has_commands(self) -> None:
        self.assertEqual([heading for heading, commands in README.items() if commands],
                         ["Bezant", "Teach and learn", "Do research", "Run a network"])


class Installation(NewUser):
    def test_the_installed_program_has_its_pages(self) -> None:
        """`./check all` runs this test, so it lets `ctest` run only one test."""
        for command in sections_of("docs/install.md")["Install with CMake"]:
            self.start(command.text + " -R '^unit.base$'" * command.text.startswith("ctest")).finish()
        self.start("~/.local/bin/bezant site bezant.html").finish()
        self.visit("watcher", (self.project / "bezant.html").as_uri()).finish()


if __name__ == "__main__":
    unittest.main()
