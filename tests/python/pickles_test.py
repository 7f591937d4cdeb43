# SPDX-License-Identifier: Apache-2.0
"""Results that a released package has pickled still open."""
import pickle
from hashlib import sha256

import bezant
from common import ROOT, TestCase


class OfCommitBecb13a(TestCase):
    def setUp(self):
        super().setUp()
        self.sample = pickle.loads((ROOT / "tests/samples/becb13a/results.pickle").read_bytes())

    def test_a_run_has_its_tables_and_shows_itself(self):
        run = self.sample["run"]
        self.assertEqual((run.digest, list(run.payments["amount"])), (self.sample["digest"], self.sample["amounts"]))
        self.assertEqual(list(run.participants["name"]), ["Anna", "Ben", "Cleo", "Dora"])
        self.assertEqual(run.blocks["main_chain"].sum(), run.summary["blocks"]["main_chain"])
        self.assertIn(run.digest, repr(run))
        self.assertIn("double-spend", run._repr_html_())
        self.assertTrue(run.charts)
        self.assertEqual(run._request.load().names(), run.names, "the page can load its scenario")
        self.assertEqual(pickle.loads(pickle.dumps(run)).summary, run.summary)

    def test_a_run_says_why_it_has_no_graph(self):
        with self.refuses("earlier release.*simulate it again"):
            self.sample["run"].graph

    def test_a_block_has_its_fields(self):
        block = self.sample["block"]
        self.assertIsInstance(block, bezant.Block)
        self.assertEqual(sha256(sha256(block.header).digest()).digest()[::-1].hex(), block.hash)
        self.assertIn(f"height={block.height}", repr(block))

    def test_an_error_has_its_run(self):
        error = self.sample["error"]
        self.assertIsInstance(error, bezant.RunError)
        self.assertIn("separation", str(error))
        self.assertIn("separation", error.run._repr_html_())
        self.assertEqual(len(error.run.participants), 10)
