# SPDX-License-Identifier: Apache-2.0
"""Strategies, rules of fork choice and workloads in Python."""
import statistics
import warnings

import bezant
from common import SHORT, TestCase, honest, selfish

RELAY = {"participants": 50, "workload.blocks": 300}


def revenue(run, who=9):
    return run.participants["revenue_share"][who]


def at_random(race):
    return race.random.choice(race.actions)


def coin_toss(fork):
    return fork.candidate.work > fork.tip.work or fork.random.random() < 0.5


class Strategies(TestCase):
    def test_selfish_mining_is_the_built_in_strategy(self):
        for seed in range(5):
            for scenario, settings in [("selfish", SHORT), ("selfish", {**SHORT, "attack.gamma": None, "link.latency_max": "60 s"}),
                                       ("internet", {**RELAY, "attack.kind": "selfish", "attack.attacker": 9})]:
                with self.subTest(seed=seed, settings=settings), warnings.catch_warnings():
                    warnings.simplefilter("ignore")
                    own = bezant.simulate(scenario, seed=seed, settings=settings, strategies={9: selfish})
                    built_in = bezant.simulate(scenario, seed=seed, settings=settings)
                    self.assertEqual((own.digest, revenue(own)), (built_in.digest, revenue(built_in)))

    def test_another_strategy_makes_another_run_without_a_theory(self):
        run = bezant.simulate("selfish", settings=SHORT, strategies={"Judy": honest})
        self.assertEqual(run.summary["blocks"]["stale"], 0)
        self.assertEqual(run.summary["attack"]["name"], "own-strategy")
        self.assertNotIn("theory", run.summary["attack"]["detail"])

    def test_any_possible_actions_give_a_run_that_repeats(self):
        for seed in range(8):
            for scenario, settings in [("selfish", SHORT), ("internet", RELAY), ("stormy", {})]:
                first, second = (bezant.simulate(scenario, seed=seed, settings=settings, strategies={3 + 6 * (scenario != "stormy"):
                                                 at_random}, tables=False) for _ in range(2))
                self.assertEqual(first.digest, second.digest)

    def test_a_race_counts_what_is_settled(self):
        for scenario, settings in [("selfish", SHORT), ("internet", RELAY)]:
            races = []
            run = bezant.simulate(scenario, settings=settings, strategies={9: lambda race: races.append(race) or selfish(race)})
            main = run.blocks[run.blocks["main_chain"]]
            wrong = [race for race in races if race.won != ((main["miner"] == 9) & (main["height"] <= race.settled)).sum()]
            self.assertGreater(races[-1].won, 50)
            self.assertLess(len(wrong), len(races) / 20, "only a block that becomes stale later makes a difference")

    def test_the_keys_become_attackers_where_there_are_none(self):
        run = bezant.simulate("internet", settings={**RELAY, "attack.hash_share": 0.2}, strategies={4: selfish, 7: honest})
        self.assertEqual(list(run.participants.query("attacker")["participant"]), [4, 7])
        withheld = (run.blocks["published_us"] - run.blocks["found_us"]).groupby(run.blocks["miner"]).median()
        self.assertGreater(withheld[4], 0)
        self.assertEqual(withheld[7], 0)
        with self.refuses(r"attackers are 9 \(Judy\); set attack.attacker to 3"):
            bezant.simulate("selfish", strategies={3: selfish})
        with self.refuses("cannot be combined"):
            bezant.simulate("finney", strategies={9: selfish})

    def test_an_impossible_answer_names_the_possible_ones(self):
        for answer in ("match", "overide", None, 3):
            with self.refuses(r"Judy's strategy is .*return one of \(.*'wait'\)"):
                bezant.simulate("selfish", strategies={9: lambda race: answer})

    def test_a_strategy_that_never_gives_up_is_told_so(self):
        with self.warns('behind; to give up a race, return "adopt"'):
            bezant.simulate("selfish", settings=SHORT, strategies={9: lambda race: "wait"})


class ForkChoice(TestCase):
    def test_first_seen_is_the_built_in_rule(self):
        forks = []

        def runs_of(settings):
            return [bezant.simulate("selfish", settings=settings, fork_choice=rule)
                    for rule in (lambda fork: forks.append(fork) or fork.candidate.work > fork.tip.work, None)]

        run, built_in = runs_of({**SHORT, "attack.gamma": None})
        self.assertEqual(run.digest, built_in.digest)
        self.assertEqual({fork.participant for fork in forks}, set(run.names) - {"Judy"})
        # Under a rule, the hub of attack.gamma sends more messages. They change no block's fate.
        own, built_in = (each.blocks[["parent", "miner", "main_chain"]] for each in runs_of(SHORT))
        self.assertTrue(own.equals(built_in))
        self.assertTrue(all(fork.depth > 0 and fork.candidate.work >= fork.tip.work for fork in forks))

    def test_a_coin_toss_takes_the_gain_from_a_fast_selfish_miner(self):
        warnings.filterwarnings("ignore", ".*gamma")
        settings = {"attack.gamma": 1, "attack.hash_share": 0.2, "workload.blocks": 2_000}
        first_seen, tossed = (statistics.mean(revenue(bezant.simulate("selfish", seed=seed, settings=settings, fork_choice=rule))
                                              for seed in range(3)) for rule in (None, coin_toss))
        self.assertGreater(first_seen, 0.2)
        self.assertLess(tossed, 0.2)

    def test_a_coin_toss_gives_half_of_the_miners_because_the_hub_does_not_toss(self):
        for gamma in (0, 0.5, 1):
            asked = set()
            with self.subTest(gamma=gamma), warnings.catch_warnings(record=True) as caught:
                warnings.simplefilter("always")
                run = bezant.simulate("selfish", settings={"attack.gamma": gamma, "workload.blocks": 1_000},
                                      fork_choice=lambda fork: asked.add(fork.participant) or coin_toss(fork))
                self.assertAlmostEqual(run.summary["attack"]["figures"]["tie_share"], 0.5, delta=0.06)
                self.assertEqual(asked, set(run.participants.query("hash_share > 0 and not attacker")["name"]))
                self.assertEqual([each["kind"] for each in run.summary["deviations"]], [] if gamma == 0.5 else ["gamma"])
                self.assertEqual(len(caught), len(run.summary["deviations"]))

    def test_a_deviation_is_a_warning_of_simulate_and_of_finish(self):
        arguments = {"settings": {**SHORT, "attack.gamma": 1}, "fork_choice": coin_toss}
        for finish in (lambda: bezant.simulate("selfish", **arguments), bezant.World("selfish", **arguments).finish):
            with self.warns("gamma") as caught:
                [deviation] = finish().summary["deviations"]
            self.assertEqual((deviation["kind"], deviation["asked"], caught.filename), ("gamma", 1, __file__))

    def test_the_honest_control_run_does_not_ask_the_rule(self):
        times = []
        bezant.simulate("selfish", fork_choice=lambda fork: times.append(fork.time) or fork.candidate.work > fork.tip.work,
                        settings={"attack.gamma": None, "workload.blocks": 300, "link.latency": "20 s"})
        self.assertEqual(times, sorted(times))

    def test_a_rule_that_keeps_participants_apart_fails_the_run(self):
        with self.assertRaisesRegex(bezant.RunError, "no_convergence"):
            bezant.simulate("selfish", settings=SHORT, fork_choice=lambda fork: False)
        with self.refuses("return True"):
            bezant.simulate("selfish", settings=SHORT, fork_choice=lambda fork: None)


class Workloads(TestCase):
    SETTINGS = {"workload.duration": "100 s", "network.allocation_coins": 20}

    def test_it_makes_all_payments_at_its_moments_until_the_end(self):
        def workload(world):
            while True:
                world.pay("Alice", world.random.randrange(1, 10), "0.01")
                yield "7 s"

        run = bezant.simulate(workload=workload, settings=self.SETTINGS)
        self.assertEqual([made // 10**6 for made in run.payments["made_us"]], list(range(0, 100, 7)))
        self.assertEqual((set(run.payments["payer"]), set(run.payments["amount"])), ({0}, {1_000_000}))
        self.assertEqual(run.digest, bezant.simulate(workload=workload, settings=self.SETTINGS).digest)

    def test_honest_mining_does_not_succeed_by_luck_or_by_a_fault_of_the_caller(self):
        runs = [bezant.simulate("selfish", seed=seed, strategies={9: honest}, settings={"workload.blocks": 50})
                for seed in range(30)]
        self.assertFalse([run for run in runs if run.summary["attack"]["succeeded"]])
        world = bezant.World("selfish", network="complete", strategies={9: honest},
                             settings={"workload.blocks": 0, "workload.duration": 200_000, "attack.gamma": None})
        world.run_for(10)
        world.partition([0, 1, 2, 3])
        world.run_for(190_000)
        world.heal()
        attack = world.finish().summary["attack"]
        self.assertGreater(attack["figures"]["honest_share"], 0.42)
        self.assertFalse(attack["succeeded"])

    def test_payments_that_fail_are_counted(self):
        def workload(world):
            world.crash("Heidi")
            world.pay("Alice", "Bob", 11)
            world.pay("Heidi", "Bob", 1)
            world.pay("Bob", "Alice", 1)

        with self.warns("2 of your 3 payments could not be made"):
            self.assertEqual(len(bezant.simulate(workload=workload, settings=self.SETTINGS).payments), 1)

    def test_it_may_repair_its_faults_later(self):
        def workload(world):
            yield 5
            world.partition("Alice", "Bob")
            yield 20
            world.heal()
            for who in world:
                world.crash(who)
            yield 20
            for who in world:
                world.restart(who)

        for settings in (self.SETTINGS, {"workload.blocks": 100}):
            with self.warns("4 parts, not 2"):  # the others are linked only through these two
                bezant.simulate(workload=workload, settings=settings)
        with self.assertRaisesRegex(bezant.RunError, "permanently cut off"):
            bezant.simulate(workload=lambda world: world.partition("Alice"), settings=self.SETTINGS)

    def test_its_world_is_closed_after_the_run(self):
        kept = []
        bezant.simulate(workload=kept.append, settings=self.SETTINGS)
        with self.refuses("has ended"):
            kept[0]["Bob"].balance

    def test_it_needs_an_end(self):
        with self.refuses("set workload.blocks or workload.duration"):
            bezant.simulate(workload=lambda world: None)

    def test_an_attack_in_rounds_does_not_drop_it_in_silence(self):
        warnings.simplefilter("ignore")
        with self.refuses("needs a stream"):
            bezant.simulate(workload=lambda world: None, settings={**self.SETTINGS, "attack.kind": "tamper"})
