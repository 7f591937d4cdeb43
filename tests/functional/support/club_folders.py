# SPDX-License-Identifier: Apache-2.0
"""Users who run `bezant club` on loopback. Each has a home folder, with the club's folder `chess` in it."""
import json
import os
import subprocess

from .nodes import wait_until
from .program import GOOD, ProgramTest, bezant

FOUNDING = ("--name", "Chess Club", "--unit", "Pawn")
LOOPBACK = ("--listen", "127.0.0.1:0", "--rpc-listen", "127.0.0.1:0", "--serve-wallets", "127.0.0.1:0")


class ClubFolderTest(ProgramTest):
    def setUp(self):
        super().setUp()
        (self.folder / "password").write_text("correct horse\n")
        self.node_variables = {}

    def place(self, user):
        (self.folder / user).mkdir(exist_ok=True)
        return {**os.environ, "HOME": str(self.folder / user)}

    def type(self, user, *words):
        return bezant(*words, folder=self.folder, env=self.place(user))

    def good(self, user, *words):
        done = self.type(user, *words)
        self.assertEqual(done.returncode, GOOD, (words, done.stdout, done.stderr))
        return done.stdout

    def ask(self, user, *words):
        return json.loads(self.good(user, "rpc", *words))

    def start(self, user, *flags, password="password", node=(), loopback=LOOPBACK):
        words = [os.environ["BEZANT"], "club", f"{user}/chess", *flags, "--password-file", password, "--", *loopback, *node]
        process = subprocess.Popen(words, cwd=self.folder, env=self.place(user) | self.node_variables, stdin=subprocess.DEVNULL,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def running(self, user, *flags, **options):
        process = self.start(user, *flags, **options)
        wait_until(lambda: self.type(user, "rpc", "uptime").returncode == GOOD, "the node answers", poll=0.05)
        return process

    def stop(self, process):
        process.terminate()
        self.assertEqual(process.wait(), GOOD)

    def well(self, user):
        wait_until(lambda: self.type(user, "status").returncode == GOOD, "all is well", poll=0.1)
        return self.type(user, "status").stdout

    def status(self, user):
        """The exit code of `bezant status`, and the advice for each condition."""
        done = self.type(user, "status", "--json")
        return done.returncode, {each["name"]: each["advice"] for each in json.loads(done.stdout)["chain"]["conditions"]}

    def wait_for_status(self, user, code, *conditions, saying=""):
        def is_so():
            found, advice = self.status(user)
            return (found, list(advice)) == (code, list(conditions)) and saying in " ".join(advice.values())
        wait_until(is_so, f"{user}: {conditions} {saying}", poll=0.1)
