# SPDX-License-Identifier: Apache-2.0
"""The page of a run."""
import dbm.dumb
import io
import json
import pkgutil
import shelve
import shutil
import socket
import sqlite3
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
from contextlib import redirect_stderr, redirect_stdout, suppress
from importlib import import_module
from pathlib import Path
from unittest import mock

import bezant
import cloudpickle
from common import TestCase, honest, python, selfish

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def ask(page, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    with OPENER.open(urllib.request.Request(page.url + path, data, {"Content-Type": "application/json"})) as answer:
        return answer.read().decode()


def status_through_proxy(page, host):
    headers = {"Host": host, "Origin": "https://proxy.example"}
    try:
        answer = OPENER.open(urllib.request.Request(page.url + "api/start", headers=headers))
    except urllib.error.HTTPError as refusal:
        answer = refusal
    with answer:
        return answer.status


def digest_of(page, choice):
    """Runs a choice as the page does."""
    run = json.loads(ask(page, "api/run", choice))["run"]
    while not (part := json.loads(ask(page, f"api/run?run={run}&events=0&blocks=0&payments=0&transfers=0")))["isOver"]:
        time.sleep(0.05)
    return part["result"]["digest"]


class Pages(TestCase):
    def view(self, run, **arguments):
        self.enterContext(mock.patch("webbrowser.open"))
        with redirect_stderr(io.StringIO()):
            return self.enterContext(run.view(**arguments))

    def test_it_shows_the_same_run_with_its_network_and_functions(self):
        def workload(world):
            world.pay("a", "b", 1)

        run = bezant.simulate(seed=3, network=list(zip("abc", "bcd")), settings={"workload.blocks": 9}, strategies={"c": honest},
                              workload=workload, fork_choice=lambda fork: True)
        page = self.view(run)
        self.assertEqual(run.digest, digest_of(page, json.loads(ask(page, "api/start"))["choice"]))
        self.assertEqual(bezant.simulate().digest, digest_of(page, {"scenario": "classroom", "settings": [], "actions": []}))

    def test_it_shows_no_other_run_after_a_function_has_changed(self):
        rules = [selfish]
        run = bezant.simulate("selfish", strategies={9: lambda race: rules[0](race)}, settings={"workload.blocks": 30})
        for rules[0] in (honest, None):
            with self.refuses("behave otherwise"):
                self.view(run)

    def test_functions_keep_their_state_and_may_print(self):
        calls = []

        def strategy(race):
            calls.append(print("thinking", flush=True))
            return honest(race)

        with redirect_stdout(io.StringIO()):
            run = bezant.simulate("selfish", strategies={9: strategy}, settings={"workload.blocks": 9})
        before, page = len(calls), self.view(run)
        self.assertEqual(run.digest, digest_of(page, json.loads(ask(page, "api/start"))["choice"]))
        self.assertEqual(len(calls), before)

    def test_a_function_may_write_to_a_connection_but_not_decide_by_it(self):
        numbers, database = (number for number in range(9)), sqlite3.connect(":memory:", check_same_thread=False)
        self.addCleanup(database.close)
        database.execute("create table log (number)")

        def writing(world):
            with database:
                database.execute("insert into log values (?)", [f"{next(numbers):03d}"])
            world.pay(0, 1, 1)

        def reading(world):
            if database.execute("select * from log").fetchone() is not None:
                world.pay(0, 1, 1)

        run = bezant.simulate(settings={"workload.blocks": 9}, workload=writing)
        with self.warns("without their Connection"):
            page = self.view(run)
        self.assertEqual(run.digest, digest_of(page, json.loads(ask(page, "api/start"))["choice"]))
        with self.refuses("Connection cannot be copied"):
            self.view(bezant.simulate(settings={"workload.blocks": 9}, workload=reading))

    def test_a_function_may_name_a_log_a_lock_and_a_changed_module(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "own_rules.py").write_text("AMOUNT = 1\ndef pay(world): world.pay(0, 1, AMOUNT)\n")
        self.enterContext(mock.patch("sys.path", [str(folder), *sys.path]))
        rules, lock, log = __import__("own_rules"), threading.Lock(), self.enterContext(open(folder / "log", "w"))
        rules.AMOUNT = 2

        def workload(world):
            with lock:
                print("paying", file=log, flush=True)
            rules.pay(world)

        run = bezant.simulate(settings={"workload.blocks": 9}, workload=workload)
        page = self.view(run)
        self.assertEqual(run.digest, digest_of(page, json.loads(ask(page, "api/start"))["choice"]))
        self.assertEqual((folder / "log").read_text(), "paying\n")

    def test_a_changed_module_is_copied_although_cloudpickle_is_installed_elsewhere(self):
        """As after `pip install --target`, or with the modules of a cluster."""
        shutil.copytree(Path(cloudpickle.__file__).parent, self.folder / "cloudpickle")
        (self.folder / "own_rules.py").write_text("AMOUNT = 1\ndef pay(world): world.pay(0, 1, AMOUNT)\n")
        with python(f"""
                import sys
                sys.path.insert(0, {str(self.folder)!r})
                import bezant, own_rules, webbrowser
                webbrowser.open = id
                own_rules.AMOUNT = 2
                bezant.simulate(settings={{"workload.blocks": 9}}, workload=own_rules.pay).view().close()
                """) as script:
            errors = script.communicate()[1]
        self.assertEqual(script.returncode, 0, errors)

    def test_a_copy_does_not_wait_for_the_end_of_a_generator(self):
        rows = (number for number in range(3))

        def workload(world):
            while next(rows, None) is not None:
                pass

        with self.refuses("generator cannot be copied"):
            self.view(bezant.simulate(settings={"workload.blocks": 9}, workload=workload))

    def test_a_copy_drops_its_writes_to_any_database_of_this_python(self):
        databases = [("Shelf", shelve.Shelf(dbm.dumb.open(self.folder / "shelf")))]
        for backend in pkgutil.iter_modules(dbm.__path__, "dbm."):
            with suppress(ImportError):
                databases.append(("dbm database", import_module(backend.name).open(str(self.folder / backend.name), "c")))
        self.assertGreater(len(databases), 1)

        def workload(world):
            database["result"] = database["scratch"] = b"1"
            del database["scratch"]

        for kind, database in databases:
            with self.subTest(str(type(database))), database:
                run = bezant.simulate(settings={"workload.blocks": 9}, workload=workload)
                database["result"] = database["scratch"] = b"2"
                with self.warns(f"without their {kind}"):
                    self.view(run)
                self.assertEqual((database["result"], database["scratch"]), (b"2", b"2"))

    def test_a_copy_deletes_no_file_of_the_original(self):
        class Scratch:
            path = self.folder / "scratch"

            def __del__(self):
                self.path.unlink(missing_ok=True)

        scratch, log = Scratch(), self.enterContext(tempfile.NamedTemporaryFile("w"))
        scratch.path.touch()
        self.view(bezant.simulate(settings={"workload.blocks": 9}, workload=lambda world: print(scratch.path, file=log)))
        self.assertEqual((scratch.path.exists(), Path(log.name).exists()), (True, True))

    def test_a_script_may_have_a_progress_bar_and_a_cached_function(self):
        script = """import bezant, functools, io, tqdm, webbrowser
webbrowser.open, bar, amount = id, tqdm.tqdm(total=9, file=io.StringIO()), functools.cache(lambda: 1)
def workload(world): bar and bar.update(9 - bar.n); world.pay(0, 1, amount())
bezant.simulate(settings={"workload.blocks": 9}, workload=workload).view()"""
        with python(script) as process:
            printed = process.stderr.read()
            self.assertEqual(process.wait(), 0, printed)

    def test_a_notebook_may_frame_it(self):
        page = self.view(bezant.simulate())
        self.assertIn(f'<iframe src="{page.url}"', page._repr_html_())
        with OPENER.open(page.url) as answer:
            self.assertNotIn("frame-ancestors", answer.headers["Content-Security-Policy"])

    def test_only_in_colab_it_is_shown_through_the_proxy(self):
        run, name = bezant.simulate(), "machine.c.codatalab-user-runtimes.internal"
        self.assertEqual(status_through_proxy(self.view(run), name), 403)
        sys.modules["google.colab"] = mock.Mock()
        self.addCleanup(sys.modules.pop, "google.colab")
        page = self.view(run)
        self.assertIn(f"google.colab.kernel.proxyPort({page.url.split(':')[2].rstrip('/')},", page._repr_html_())
        self.assertNotIn("127.0.0.1", page._repr_html_())
        for host, status in ((name, 200), (f"{name}:8007", 200), (f"{name}.example", 403), ("localhost", 403)):
            self.assertEqual(status_through_proxy(page, host), status, host)

    def test_what_cannot_be_shown_is_refused(self):
        with self.refuses("only relay blocks"):
            self.view(bezant.simulate("internet", settings={"workload.blocks": 1}))
        with self.refuses("step by step"):
            self.view(bezant.World().finish())
        with socket.create_server(("127.0.0.1", 0)) as taken, self.assertRaises(bezant.ResourceError):
            self.view(bezant.simulate(), port=taken.getsockname()[1])

    def test_the_runs_end_with_a_python_that_is_killed(self):
        with python("import bezant, webbrowser; webbrowser.open = id; page = bezant.simulate().view(); page.wait()") as process:
            ask(mock.Mock(url=process.stderr.readline().split()[-1]), "api/run", {"scenario": "classroom"})
            process.kill()
            self.assertEqual(process.stderr.read(), "", "the run has this pipe too, so it has ended")
