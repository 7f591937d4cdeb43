# SPDX-License-Identifier: Apache-2.0
"""The interpreter goes on, whatever is passed or raised; and so do its other threads."""
import itertools
import os
import signal
import threading
import time
import warnings
from contextlib import suppress
from datetime import timedelta
from decimal import Decimal
from fractions import Fraction

import networkx
import numpy
import pandas

import bezant
from common import SHORT, TestCase, python

ENDLESS = {"workload.blocks": 10_000_000}
ITSELF = []
ITSELF.append(ITSELF)
ODD_VALUES = [
    None, True, -1, 0, 2**32, 2**64, 10**5_000, 0.5, 1e300, float("nan"), float("inf"), 1j, Fraction(1, 3), Decimal("sNaN"),
    Decimal("1e999999"), "", "\0", "\ud800", '"\n[x]', b"\xff", [], [[]], [None], ITSELF, {}, {1: 2}, {"": {}}, {1, 2}, object(),
    len, timedelta(-1), timedelta.max, numpy.array(1), numpy.zeros((2, 2)), numpy.timedelta64(1, "D"), pandas.NA, pandas.NaT,
    pandas.DataFrame(), networkx.Graph(), networkx.empty_graph(1),
]


class OddValues(TestCase):
    def assert_done_or_refused(self, call):
        warnings.simplefilter("ignore", bezant.BezantWarning)
        for number, value in enumerate(ODD_VALUES):
            with self.subTest(value=number), suppress(bezant.InputError, bezant.RunError):
                call(value)

    def test_as_arguments(self):
        quick = {"settings": {"workload.rounds": 1, "network.proof_of_work": "sampled"}}
        for name in ("scenario", "seed", "network", "settings", "strategies"):
            with self.subTest(name):
                self.assert_done_or_refused(lambda value: bezant.simulate(**{**quick, name: value}))
        for name in ("grid", "cells", "seeds", "measures", "table", "threads"):
            with self.subTest(name):
                self.assert_done_or_refused(lambda value: value is len or bezant.sweep(**{**quick, "seeds": 1, name: value}))

    def test_as_settings(self):
        for key in ("link.loss", "link.jitter", "network.allocation", "mining.shares", "names", "fault", "topology.file"):
            with self.subTest(key):
                self.assert_done_or_refused(lambda value: bezant.World(settings={key: value}))

    def test_in_a_world(self):
        world = bezant.World(automatic=False, settings={"participant.ping_interval": 0})
        for call in (world.__getitem__, world.mine, world.partition, world[0].block, world[0].sign,
                     lambda value: world.pay(0, 1, value),
                     lambda value: world.pay(0, 1, 1, value), lambda value: world.cut(0, value), world.run_for,
                     lambda value: bezant.verify(value, value, value), lambda value: bezant.theory.optimal_revenue(value, 0),
                     bezant.theory.selfish_threshold):
            with self.subTest(call):
                self.assert_done_or_refused(call)

    def test_as_answers(self):
        few = {"workload.blocks": 20}
        for call in (lambda value: bezant.simulate("selfish", strategies={9: lambda race: value}),
                     lambda value: bezant.simulate("selfish", settings=few, fork_choice=lambda fork: value),
                     lambda value: bezant.simulate("selfish", settings=few, workload=lambda world: iter([value])),
                     lambda value: bezant.sweep("selfish", settings=few, seeds=1, measures={"a": lambda run: value})):
            self.assert_done_or_refused(call)

    def test_a_failed_check_of_the_simulator_is_an_exception(self):
        with self.assertRaisesRegex(bezant.InternalError, "internal error"):
            bezant._core.optimal_revenue(0.7, 0)


class Exceptions(TestCase):
    def test_they_arrive_unchanged(self):
        for error, (run, name) in itertools.product(
                [ZeroDivisionError(), SystemExit(3), KeyboardInterrupt(), StopIteration(), GeneratorExit(), MemoryError()],
                [(bezant.simulate, "strategies"), (bezant.simulate, "fork_choice"), (bezant.simulate, "workload"),
                 (bezant.sweep, "strategies"), (bezant.sweep, "measures")]):
            def fail(_):
                raise error

            with self.subTest(error=error, name=name), self.assertRaises(BaseException) as caught:
                run("selfish", settings=SHORT, **{name: {"strategies": {9: fail}, "measures": [fail]}.get(name, fail)})
            self.assertIs(caught.exception, error)

    def test_a_world_refuses_its_own_functions_and_ends_with_their_exception(self):
        for use in (lambda: world.run_for(1), lambda: world.finish(), lambda: world.blocks, lambda: world.crash(9)):
            world = bezant.World("selfish", strategies={9: lambda race: use()})
            with self.refuses("in the middle of a step"):
                world.run_for("1 d")
            with self.refuses("an exception has ended this world"):
                world.finish()


class Interruptions(TestCase):
    """The runs would take hours. Another thread of Python sends the signal, after some processor time."""

    def setUp(self):
        super().setUp()
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))

    def interrupt(self, work):
        def press():
            started = time.process_time()
            while time.process_time() < started + 0.3:
                time.sleep(0.01)
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

        threading.Thread(target=press).start()
        with self.assertRaises(KeyboardInterrupt):
            work()

    def test_runs_of_each_kind_and_sweeps(self):
        self.interrupt(lambda: bezant.simulate("selfish", settings=ENDLESS))
        self.interrupt(lambda: bezant.simulate("internet", settings=ENDLESS))
        self.interrupt(lambda: bezant.simulate(settings={"network.hashes_per_block": 10**12, "mining.hash_rate": 10**11}))
        self.interrupt(lambda: bezant.sweep("selfish", settings=ENDLESS))

    def test_a_sweep_goes_on_at_once_although_a_function_of_the_last_still_runs(self):
        def slow(run):
            if os.environ.pop("BEZANT_TEST_PRESS", None):
                signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)
                time.sleep(2)
            return 1

        def sweep():
            return bezant.sweep("selfish", settings=SHORT, seeds=2, measures=[slow], out=self.folder, threads=1)

        os.environ["BEZANT_TEST_PRESS"] = "once"
        self.assertRaises(KeyboardInterrupt, sweep)
        self.assertEqual(list(sweep()["own.slow"]), [1, 1])

    def test_a_world_goes_on_as_if_nothing_had_happened(self):
        world, twin = (bezant.World("selfish", settings=SHORT) for _ in range(2))
        self.interrupt(lambda: world.run_for("360 d"))
        world.run_for(1)
        twin.run_for(world.time)
        self.assertEqual(world.finish().digest, twin.finish().digest)

    def test_python_can_end_while_a_daemon_thread_simulates(self):
        for workload in ("begun.set()", "(begun.set() or time.sleep(0.01) or 0 for _ in range(10**9))"):
            process = python(f"""
                import threading, time, bezant
                begun = threading.Event()
                class Slow:
                    def __del__(self, sleep=time.sleep): sleep(0.3)
                slow = Slow()
                workload = lambda world: {workload}
                thread = threading.Thread(target=lambda: bezant.simulate("selfish", settings={ENDLESS}, workload=workload),
                                          daemon=True)
                thread.start()
                while thread.is_alive() and not begun.wait(0.1): pass
            """)
            self.assertEqual((process.communicate(), process.returncode), (("", ""), 0))
