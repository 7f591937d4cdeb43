#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`bezant club` and `bezant status` (docs/start-network.md)."""
import base64
import contextlib
import http.client
import json
import os
import shutil
import socket
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).resolve().parents[1]))
sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.club_folders import FOUNDING, LOOPBACK, ClubFolderTest  # noqa: E402
from support.nodes import wait_until  # noqa: E402
from support.program import ENVIRONMENT, GOOD, INPUT, USAGE  # noqa: E402
from terminal import Terminal  # noqa: E402


class ClubCommand(ClubFolderTest):
    def at_terminal(self, line):
        terminal = Terminal(f"{os.environ['BEZANT']} {line}", self.folder, self.place("ada"))
        self.addCleanup(terminal.close)
        return terminal

    def settings(self, *flags):
        return self.good("ada", "club", "ada/chess", "--settings", *flags).splitlines()[1:]

    def test_a_founding_that_is_killed_before_the_password_leaves_no_club_without_a_wallet(self):
        os.mkfifo(self.folder / "silent")
        founding = self.start("ada", *FOUNDING, password="silent")
        with open(self.folder / "silent", "w"):
            founding.kill()
            founding.wait()
        self.start("ada", *FOUNDING)
        self.assertRegex(self.well("ada"), r"wallet +1000000\.00 Pawn")

    def test_the_same_folder_starts_again_and_status_says_what_to_do(self):
        self.assertIn("bezant club FOLDER", self.type("ada", "status").stderr)
        self.assertEqual(self.type("ada", "club", "ada/chess").returncode, USAGE)
        ada = self.start("ada", *FOUNDING)
        invitation = self.well("ada").split()[-1]
        ben = self.start("ben", "--join", invitation)
        self.assertRegex(self.well("ben"), r"club +Chess Club")
        self.assertRegex(self.good("ben", "status", "ada/chess"), r"wallet +1000000\.00 Pawn")
        self.assertIn("HTTP status 403", self.type("ada", "rpc", "--data", "ada/chess", "--host", "127.1", "uptime").stderr)
        self.assertNotIn("no command", self.type("cy", "club", "desk", "--join", "missing.toml").stderr)

        ada.terminate()
        ada.wait()
        stopped = self.type("ada", "status")
        self.assertEqual(stopped.returncode, ENVIRONMENT)
        self.assertIn("start it: bezant club", stopped.stderr)
        wait_until(lambda: not json.loads(self.type("ben", "status", "--json").stdout)["well"], "Ben misses Ada", poll=0.1)
        ben.kill()
        self.assertEqual(self.type("ada", "club", "ada/chess", "--unit", "Rook").returncode, USAGE)
        other = invitation.partition("#")[0] + "#network=" + "0" * 16
        self.assertEqual(self.type("ada", "club", "ada/chess", "--join", other).returncode, INPUT)

    def test_a_restart_forgot_the_addresses_but_must_forget_only_node(self):
        url = "https://127.0.0.1:1"
        self.stop(self.running("ada", *FOUNDING, node=("--wallets-url", url, "--only-node", "--connect", "127.0.0.1:2")))
        self.assertEqual(self.settings(), ['listen = ["127.0.0.1:0"]', 'peer = ["127.0.0.1:2"]', 'plain-http = "local"',
                                           'rpc-listen = ["127.0.0.1:0"]', 'serve-wallets = "127.0.0.1:0"',
                                           f'wallets-url = "{url}"'])
        self.running("ada", loopback=())
        self.assertTrue(self.ask("ada", "getinvitation")["invitation"].startswith(url + "/#"))
        self.assertEqual(self.ask("ada", "getaddednodeinfo")[0]["addednode"], "127.0.0.1:2")
        self.wait_for_status("ada", 1, "no_server", "only_copy", "lone_signer")
        self.assertNotIn("horse", (self.folder / "ada/chess/bezant.toml").read_text())

    def test_a_change_keeps_the_other_lines_and_a_wrong_one_changes_nothing(self):
        self.stop(self.running("ada", *FOUNDING))
        file = self.folder / "ada/chess/bezant.toml"
        file.write_text('# mine\r\nlisten = [\r\n  "127.0.0.1:0",\r\n]\r\nlog = "debug" # why\r\n', encoding="utf-16")
        self.settings("--set", "no-listen=true", "--set", 'log-file=a "b".log', "--set", "rpc-host=a", "--set", "rpc-host=b")
        kept = file.read_text()
        self.assertEqual(kept, f'# mine\nlog = "debug" # why\nlog-file = "{self.folder}/a \\"b\\".log"\nno-listen = true\n'
                               'rpc-host = ["a", "b"]\n')
        for wrong, advice in (("lisen=a", "listen"), ("only-node=true", "one start"), ("inbound=many", "as they were"),
                              ("serve-wallets=7434", "as they were"), ("no-rpc=yes", "true or false"), ("log", "KEY=VALUE"),
                              ("public=192.0.2.1", "no host name"), ("copy=ada/chess/copy", "own folder"),
                              ("copy=unplugged/chess", "plug the stick in")):
            done = self.type("ada", "club", "ada/chess", "--set", wrong)
            self.assertNotEqual(done.returncode, GOOD, wrong)
            self.assertIn(advice, " ".join(done.stderr.split()))
            self.assertEqual(file.read_text(), kept, wrong)
        self.assertNotIn("log =", "".join(self.settings("--set", "log=")))

    def test_a_folder_of_the_last_release_keeps_its_invitation(self):
        self.running("ada", *FOUNDING)
        invitation = self.well("ada").split()[-1]
        self.stop(self.running("ben", "--join", invitation))
        (self.folder / "ben/chess/bezant.toml").unlink()
        (self.folder / "ben/chess/invitation.txt").write_text(invitation)
        self.running("ben")
        self.assertIn(f'join = "{invitation}"', self.good("ben", "club", "ben/chess", "--settings"))
        self.assertTrue(self.well("ben").split()[-1].startswith(invitation))

    def test_the_founding_offers_a_second_copy_and_a_restore_gets_its_modes_back(self):
        founding = self.at_terminal("club ada/chess --name Chess --unit Pawn -- " + " ".join(LOOPBACK))
        for prompt, text in ((r"Found it\?", "y"), ("New password", "correct horse"), ("Repeat the", "correct horse"),
                             ("Press Enter", ""), ("Enter for none", "unplugged/chess"),
                             (r"plug\s+the\s+stick[\s\S]*Enter for none", "./stick")):
            founding.answer(prompt, text)
        founding.wait_for("Invitation for wallets")
        self.assertTrue((self.folder / "stick/network.toml").exists())
        (self.folder / "ada/chess").chmod(0o755)
        self.assertIn(f'copy = "{self.folder}/stick"', self.settings())
        self.assertEqual((self.folder / "ada/chess").stat().st_mode & 0o777, 0o700)

    def test_a_club_that_has_run_without_the_setting_keeps_serving_everybody(self):
        self.stop(self.running("ada", *FOUNDING))
        self.settings("--set", "plain-http=")
        self.stop(self.running("ada"))
        self.assertNotIn("plain-http", "".join(self.settings()))

    def test_the_service_kept_the_program_that_had_installed_it(self):
        self.stop(self.running("ada", *FOUNDING))
        (self.folder / "bin").mkdir()
        for tool in "systemctl", "loginctl":
            (self.folder / "bin" / tool).write_text(f'#!/bin/sh\necho "$@" >> {self.folder}/calls\n')
            (self.folder / "bin" / tool).chmod(0o755)
        units = self.folder / "ada/.config/systemd/user"
        with mock.patch.dict(os.environ, PATH=f"{self.folder}/bin:{os.environ['PATH']}", XDG_CONFIG_HOME=""):
            self.good("ada", "club", "ada/chess", "--service")
            (units / "default.target.wants").mkdir()
            (units / "default.target.wants/bezant-chess.service").touch()
            unit = (units / "bezant-chess.service").read_text()
            for stored, verb in (unit, "start"), (unit.replace('ExecStart="', 'ExecStart="/old'), "restart"):
                (units / "bezant-chess.service").write_text(stored)
                self.good("ada", "club", "ada/chess")
                self.assertEqual((units / "bezant-chess.service").read_text(), unit)
                self.assertEqual((self.folder / "calls").read_text().splitlines()[-1], f"--user {verb} bezant-chess")

    def test_callers_that_have_hung_up_held_all_connections(self):
        self.running("ada", *FOUNDING)
        port = int((self.folder / "ada/chess/rpc.address").read_text().split()[0].rpartition(":")[2])
        login = base64.b64encode((self.folder / "ada/chess/.cookie").read_bytes().strip()).decode()
        for number in range(200):
            call = {"id": 1, "method": "waitfornewblock"}
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as caller:
                caller.request("POST", "/", json.dumps([call, call] if number % 2 else call), {"Authorization": f"Basic {login}"})
                caller.sock.shutdown(socket.SHUT_WR)
                self.assertIn(b"closed its connection", caller.getresponse().read())
        self.well("ada")

    def test_a_slip_founded_a_second_club(self):
        self.running("ada", *FOUNDING)
        invitation = self.well("ada").split()[-1]
        for words, advice in ((["status"], "did you mean 'bezant status'"), (["stop"], "./stop"), ([invitation], "--join"),
                              (["chess"], f"bezant club {self.folder}/ada/chess"),
                              (["chess", "--name", invitation.removeprefix("http://"), "--unit", "Pawn"], "--join")):
            done = self.type("ada", "club", *words)
            self.assertEqual(done.returncode, USAGE, words)
            self.assertIn(advice, " ".join(done.stderr.split()))
        elsewhere = self.at_terminal("club chess")
        elsewhere.answer(r"the\s+club\s+Chess\s+Club\s+is\s+in[^?]*second club\?", "")
        elsewhere.wait_for("nothing was changed")
        for name, outcome in (("192.168.1.20:7434", "only a part of an invitation"), ("Chess Club", "nothing was founded")):
            second = self.at_terminal("club chess --money 100,00")
            second.answer(r"second club\?", "y")
            second.answer("or an invitation: ", name)
            if name == "Chess Club":
                second.answer("such as Pawn: ", "Pawn")
                second.answer(r"Chess Club gets 100\.00 Pawn[^?]*Found it\?", "n")
            second.wait_for(outcome)
        self.assertEqual(sorted(each.name for each in self.folder.iterdir()), ["ada", "password"])
        shutil.copytree(self.folder / "ada/chess/store", self.folder / "damaged/store")
        self.assertEqual(self.type("ada", "club", "damaged", *FOUNDING, "--password-file", "password").returncode, INPUT)
        joining = self.at_terminal("club second -- --no-listen --no-rpc --serve-wallets 127.0.0.1:0")
        joining.answer(r"second club\?", "y")
        joining.answer("or an invitation: ", invitation.removeprefix("http://"))
        joining.wait_for("Key of this machine")


if __name__ == "__main__":
    unittest.main()
