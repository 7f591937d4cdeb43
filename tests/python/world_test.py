# SPDX-License-Identifier: Apache-2.0
"""A world, step by step."""
import gc
import random
import sys
import warnings
import weakref
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from decimal import Decimal
from fractions import Fraction
from hashlib import sha256

import bezant
from common import TestCase


class Steps(TestCase):
    def test_steps_change_nothing(self):
        world = bezant.World("stormy")
        for span in (0, "1 ms", 2.5, 3):
            world.run_for(span)
        self.assertEqual(world.time, 5.501)
        self.assertEqual(world.finish().digest, bezant.simulate("stormy").digest)
        with self.refuses("has ended"):
            world.run_for(1)

    def test_a_payment_counts_once_it_is_in_a_block(self):
        world = bezant.World(automatic=False)
        world.pay("Alice", "Bob", 2.5, fee="0.00000001")
        world.run_for("1 min")
        self.assertEqual([(who.pending, who.height, who.balance) for who in world], [(1, 0, 10)] * 10)
        with self.refuses("Alice cannot pay 8 BZT"):
            world.pay("Alice", "Carol", 8)
        world.mine("Carol")
        world.run_for("1 h")
        self.assertEqual([who.balance for who in world][:3], [Decimal("7.49999999"), Decimal("12.5"), Decimal("20.00000001")])
        self.assertEqual(list(world.payments["height"]), [1])
        block = world["Judy"].tip
        self.assertEqual((block.height, block.miner, block.payments, block.previous), (1, "Carol", 1, world[0].block(0).hash))
        self.assertEqual(sha256(sha256(block.header).digest()).digest()[::-1].hex(), block.hash)
        self.assertLessEqual(int(block.hash, 16), block.target)

    def test_a_cut_keeps_two_sides_apart_until_it_is_mended(self):
        world = bezant.World()
        world.run_for(1)
        world.cut("Carol", "Dave")
        world.run_for("3 min")
        self.assertNotIn("Dave", world["Carol"].peers)
        self.assertNotEqual(world["Carol"].block(1), world["Dave"].block(1))
        world.mend("Dave", "Carol")
        self.assertGreater(world.finish().summary["reorganisations"]["count"], 0)

    def test_arrivals_tell_when_a_block_came_from_which_peer_also_over_a_new_link(self):
        world = bezant.World(network=[(0, 1, 500), (1, 2, 500)], automatic=False, messages=True)
        self.assertTrue(world.arrivals.empty)
        world.mine(0)
        world.run_for("1 h")
        world.add_link(0, 2, latency="10 ms")
        world.run_for(5)
        world.mine(0)
        world.run_for("1 h")
        rows = world.arrivals.merge(world.blocks, on="block")
        self.assertEqual(list(zip(rows.block, rows.participant, rows["from"])), [(1, 1, 0), (1, 2, 1), (2, 2, 0), (2, 1, 0)])
        self.assertEqual(list((rows.time_us - rows.found_us) // 500_000 > 0), [True, True, False, True])
        self.assertTrue(world.arrivals.equals(world.finish().arrivals))
        with self.refuses("messages=True"):
            bezant.World().arrivals

    def test_a_manual_world_signs_while_it_has_a_quorum(self):
        world = bezant.World("signed", network="complete", settings={"fault": []}, automatic=False)
        world.pay("Ivan", "Judy", 1)
        world.run_for(1)
        self.assertEqual(world["Judy"].balance, 11)
        world.partition("Alice", "Bob")
        world.pay("Judy", "Ivan", 1)
        world.run_for(100)
        self.assertEqual(world.payments.finality_us.isna().tolist(), [False, True])
        world.heal()
        self.assertAlmostEqual(world.finish().summary["stalls"]["total_seconds"], 100, delta=5)

    def test_signers_sign_twice_in_a_partition_that_a_program_makes(self):
        world = bezant.World("double-sign", settings={"fault": [{"kind": "partition", "at": 50, "participants": [9]},
                                                                {"kind": "heal", "at": 51}]})
        world.run_for(2)
        world.partition(1, 3, 5, 7, 9)
        world.run_for(30)
        self.assertNotEqual(world[8].block(world[8].height).hash, world[9].block(world[9].height).hash)
        world.heal()
        run = world.finish()
        self.assertEqual(run.payments.undone.sum(), run.summary["finality"]["undone"])
        self.assertTrue(run.summary["attack"]["succeeded"] and run.payments.undone.any())

    def test_a_rule_for_forks_is_not_ignored_on_a_signed_network(self):
        with self.refuses("no forks to choose from"):
            bezant.World("signed", fork_choice=lambda fork: True)

    def test_nobody_mines_on_a_signed_network(self):
        for who in "Alice", "Judy":
            with self.refuses("signers propose blocks by themselves when a payment waits"):
                bezant.World("signed").mine(who)

    def test_links_come_and_go(self):
        world = bezant.World(network="line", settings={"participants": 3, "network.proof_of_work": "sampled"})
        world.remove_link(0, 1)
        world.add_link(0, 2, latency="400 ms")
        world.remove_link(1, 2)
        world.heal()
        world.run_for(5)
        self.assertEqual([list(each.peers) for each in world], [["Carol"], [], ["Alice"]])
        with self.refuses("have a link already"):
            world.add_link(2, 0)
        with self.refuses("there is no link"):
            world.mend(0, 1)
        with self.refuses("give the new one its latency"):
            bezant.World(network=[(0, 1, 5), (1, 2, 5)]).add_link(0, 2)
        world.add_link(1, 2, latency="400 ms")
        self.assertGreater(world.finish().summary["propagation"]["p50_ms"], 1_190)

    def test_one_order_gives_one_block_however_easy_it_is(self):
        world = bezant.World(automatic=False, settings={"network.hashes_per_block": 1, "network.proof_of_work": "sampled"})
        world.run_for(5)
        for _ in range(100):
            world.mine("Alice")
            world.run_for(2)
        self.assertEqual(world["Alice"].height, 100)

    def test_the_world_goes_on_beyond_its_scenario(self):
        world = bezant.World(settings={"workload.rounds": 1})
        world.run_for("3 min")
        self.assertGreater(world[0].height, 5)

    def test_a_world_whose_function_names_it_is_collected(self):
        class Owner:
            def rule(self, fork):
                return True

        owner = Owner()
        owner.world = bezant.World(fork_choice=owner.rule)
        self.assertEqual(("Bob" in owner.world, "Zed" in owner.world), (True, False))
        owner = weakref.ref(owner)
        gc.collect()
        self.assertIsNone(owner())

    def test_a_payment_that_raises_because_of_another_thread_is_not_made(self):
        world = bezant.World(automatic=False)

        def pay(payer):
            with suppress(bezant.InputError):
                world.pay(payer, 9, "0.01")
                return 1
            return 0

        self.addCleanup(sys.setswitchinterval, sys.getswitchinterval())
        sys.setswitchinterval(1e-6)
        with ThreadPoolExecutor(4) as threads:
            paid = sum(threads.map(pay, list(range(9)) * 20))
        world.run_for(10)
        self.assertEqual(len(world.payments), paid)

    def test_a_fraction_is_never_rounded(self):
        world = bezant.World(automatic=False)
        world.pay("Alice", "Bob", Fraction(1, 8))
        with self.refuses("eight decimals"):
            world.pay("Bob", "Alice", 1 + Fraction(1, 10**20))

    def test_balances_and_revenues_that_are_added_up_on_the_way_agree_with_the_whole_tables(self):
        settings = {"participants": 4, "workload.kind": "stream", "workload.blocks": 1, "workload.payments_per_1000_seconds": 0,
                    "network.proof_of_work": "sampled", "network.block_interval_seconds": 10, "network.coinbase_maturity": 5}
        world = bezant.World(network="complete", settings={**settings, "mining.shares": [0.1, 0.1, 0.1, 0.7]})

        def compare():
            table, blocks = world.participants, world.blocks
            main = blocks[blocks["main_chain"]]
            for column, expected in [("blocks_mined", blocks.groupby("miner").size()),
                                     ("blocks_main_chain", main.groupby("miner").size()),
                                     ("revenue", main.groupby("miner")["reward"].sum())]:
                self.assertEqual(list(table[column]), list(expected.reindex(range(4), fill_value=0)), column)
            return main

        world.partition(3)
        for _ in range(10):
            world.run_for(500)
            before = compare()
        world.heal()
        world.crash(0)
        world.run_for(300)
        world.restart(0)
        world.run_for(300)
        main = compare()
        self.assertGreater(len(set(before["block"]) - set(main["block"])), 110, "even buried blocks have left the main chain")
        for who in world:
            own = main[(main["miner"] == who.number) & (main["height"] <= who.height)]
            mature = own[own["height"] <= who.height - 4]
            self.assertEqual((who.balance, who.spendable),
                             tuple(10 + Decimal(int(rows["reward"].sum())) / bezant.UNITS_PER_BZT for rows in (own, mature)))
        balance, spendable = world[0].balance, world[0].spendable
        world.pay(0, 1, 1)
        self.assertEqual(world[0].balance, balance)
        self.assertLess(world[0].spendable, spendable)

    def test_wrong_actions_are_refused(self):
        world = bezant.World(settings={"mining.miners": 3})
        world.crash("Heidi")
        for pattern, action in [("did you mean 'Alice'", lambda: world["Alise"]), ("from 0 to 9", lambda: world[10]),
                                ("eight decimals", lambda: world.pay(0, 1, 1 / 3)),
                                ("itself", lambda: world.pay(0, "Alice", 1)),
                                ("cannot pay 11", lambda: world.pay(0, 1, 11)), ("no link", lambda: world.cut(0, 9)),
                                ("no hash rate", lambda: world.mine(5)), ("does not run", lambda: world["Heidi"].balance),
                                ("duration", lambda: world.run_for("30")), ("two sides", world.partition),
                                ("ledger", lambda: bezant.World("internet"))]:
            with self.subTest(pattern), self.refuses(pattern):
                action()

    def test_a_signature_fits_one_key_and_one_message(self):
        alice, bob, *_ = bezant.World()
        signature = alice.sign("é")
        self.assertEqual([bezant.verify(who.public_key, text, signature) for who in (alice, bob) for text in ("é".encode(), "e")],
                         [True, False, False, False])

    def test_after_any_actions_and_their_repair_all_agree(self):
        # These actions cause such deviations.
        warnings.filterwarnings("ignore", "the partition at .* left|only .* payments were sent")
        for seed in range(30):
            chance = random.Random(seed)
            world = bezant.World(seed=seed, network="complete", automatic=seed % 2 == 0,
                                 settings={"participants": 4, "network.proof_of_work": "sampled"})
            for _ in range(40):
                one, other = chance.sample(range(4), 2)
                with suppress(bezant.InputError):
                    chance.choice([lambda: world.pay(one, other, 1), lambda: world.mine(one), lambda: world.cut(one, other),
                                   lambda: world.mend(one, other), lambda: world.partition(one), world.heal,
                                   lambda: world.crash(one),
                                   lambda: world.restart(one), lambda: world.run_for(chance.choice([0, 0.01, 20]))])()
            self.assertEqual(world.participants["blocks_mined"].sum(), len(world.blocks))
            world.heal()
            for one in range(4):
                world.restart(one)
                for other in range(one):
                    world.mend(one, other)
            self.assertTrue(world.finish().summary["ledger"]["balanced"], seed)
