# SPDX-License-Identifier: Apache-2.0
"""The Gymnasium environment."""
import threading
import warnings

import bezant
from common import TestCase, needs, python

ADOPT, OVERRIDE, MATCH, WAIT = range(4)


def make(**arguments):
    import gymnasium

    return gymnasium.make("bezant/Mining-v0", **arguments)


def selfish(ours, theirs, fork):
    return ADOPT if theirs > ours else OVERRIDE if ours == theirs + 1 > 1 else MATCH  # where that is impossible, it waits


def play(env, policy, seed, options=None):
    """Returns the sum of an episode's rewards, and its last info."""
    observation, info = env.reset(seed=seed, options=options)
    total, is_over = 0, False
    while not is_over:
        observation, reward, _, is_over, info = env.step(policy(*observation))
        total += reward
    return total, info


@needs("gymnasium")
class Environments(TestCase):
    def test_gymnasium_finds_nothing_wrong(self):
        from gymnasium.utils.env_checker import check_env

        warnings.simplefilter("error")
        for arguments in ({"share": 0.35, "gamma": 0.5}, {"scenario": "selfish"}, {"scenario": "internet", "blocks": 10}):
            with make(**arguments) as env:
                check_env(env.unwrapped)

    def test_selfish_mining_earns_its_theory_and_honest_mining_its_share(self):
        for share, gamma in [(0.35, 0.5), (0.3, 0), (0.2, 1)]:
            env = make(share=share, gamma=gamma, blocks=60_000, race_max=100)
            for policy, expected in [(selfish, bezant.theory.selfish_revenue(share, gamma)),
                                     (lambda ours, theirs, fork: OVERRIDE if ours else ADOPT, share)]:
                total, info = play(env, policy, 1)
                self.assertAlmostEqual(info["won"] / info["settled"], expected, delta=0.012)
                self.assertAlmostEqual(total, info["won"] - share * info["settled"], places=5)

    def test_an_episode_with_a_scenario_is_its_run(self):
        relay = {"participants": 50, "attack.kind": "selfish", "attack.attacker": 9}
        for scenario, settings in [("selfish", {}), ("internet", relay)]:
            total, info = play(make(scenario=scenario, settings=settings, share=0.3, blocks=200, race_max=100), selfish, 4)
            settings |= {"attack.hash_share": 0.3, "workload.blocks": 200}
            summary = bezant.simulate(scenario, seed=4, settings=settings).summary
            self.assertEqual((info["won"], info["settled"]), (summary["revenue"]["9"]["blocks"], summary["blocks"]["main_chain"]))

    def test_races_end_at_their_limit(self):
        for arguments in ({}, {"scenario": "selfish"}):
            with make(race_max=3, share=0.45, **arguments) as env:
                env.reset(seed=1)
                steps = [env.step(WAIT) for _ in range(300)]
                self.assertTrue(all(step[0] in env.observation_space for step in steps))
                self.assertGreater(steps[-1][4]["settled"], 100)

    def test_no_thread_outlives_its_episode(self):
        before = threading.active_count()
        env = make(scenario="selfish").unwrapped
        for seed in range(3):
            env.reset(seed=seed)
        self.assertLessEqual(threading.active_count(), before + 1)
        del env
        self.assertLessEqual(threading.active_count(), before)

    def test_after_a_fork_an_episode_is_refused_and_does_not_hang(self):
        process = python("""
            import os, bezant, gymnasium
            env = gymnasium.make("bezant/Mining-v0", scenario="selfish")
            env.reset(seed=1)
            if os.fork() == 0:
                try:
                    env.step(3)
                except bezant.InputError as error:
                    print(error)
                env.reset(seed=1)
                os._exit(env.step(3)[2])
            print(os.wait()[1])
        """)
        self.assertRegex(process.communicate()[0], "another process; call reset\n0\n")

    def test_options_of_reset_are_not_ignored_and_last_one_episode(self):
        for usual in ({"blocks": 300}, {"scenario": "selfish", "settings": {"workload.blocks": 40}}):
            env = make(render_mode=None, **usual)
            for options in ({"share": 0.2}, {"gamma": 1}, {"blocks": 30.0}, {"baseline": 0}):
                with self.subTest(usual=usual, options=options):
                    same = make(**{**usual, **({"settings": None} if "blocks" in options else {}), **options})
                    with_options, expected = play(env, selfish, 3, options), play(same, selfish, 3)
                    self.assertEqual((with_options[0], with_options[1]["won"]), (expected[0], expected[1]["won"]))
                    self.assertNotEqual(with_options[0], play(env, selfish, 3)[0])

    def test_wrong_options_are_refused_by_name(self):
        for options, pattern in [({"gama": 1}, "'gama'; give one of share, gamma"), ({"race_max": 3}, "'race_max'"),
                                 ({"share": 0.7}, "share is 0.7"), ([1], r"options is \[1\]")]:
            with self.refuses(pattern):
                make().reset(options=options)
        with self.refuses("render_mode is 'human'"):
            bezant.mining.MiningEnv(render_mode="human")

    def test_wrong_use_is_refused(self):
        for arguments in ({"share": 0.5}, {"gamma": 2}, {"network": "ring"}, {"scenario": "nowhere"}):
            with self.assertRaises(bezant.InputError):
                make(**arguments)
        env = make().unwrapped
        with self.refuses("call reset"):
            env.step(WAIT)
        env.reset()
        with self.refuses("from 0 to 3"):
            env.step(4)
