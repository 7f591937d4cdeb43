#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The lab catches wrong nodes that its authors have not thought of, on every seed.

A long run (changed_solution.py) tries all of them on three seeds. Any other run tries a few on one.
"""
import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from changed_solution import IS_LONG, changed, failing_stage, seeds, two_at_a_time, wrong_node  # noqa: E402
from mutants import mutants_of  # noqa: E402
from support.program import ProgramTest  # noqa: E402
from undo_mistakes import MISTAKES  # noqa: E402

# Why mutants of the solution are correct nodes, each with a pattern of their changes.
SURVIVORS = {
    "only the log changes": r"log\(",
    "signing overwrites these bytes before they are read": r"NO_SIGNATURE = ",
    "the list has one item": r"else pair\[-1\]|level\[-1\]|\['inputs'\]\[-1\]|genesis\['transactions'\]\[-1\]",
    "the other outcome of the comparison cannot occur":
        r"len\(pair\) >= 2|>= len\(names\)|>= COINBASE_INDEX|__name__ [<>]=|if chain else",
    "every block has at least height 1": r"mature_at: int=-?1|'lock_height': 1}",
    "the outputs of a payment without inputs break another rule": r"without .*'no_inputs'|len\(inputs\) (>= 0|> -1)",
    "a coinbase is no valid payment, because its coin does not exist":
        r"(without|\[\*payments\]).*'extra_coinbase'|chain.block\['transactions'\]\[0:\]",
    "nobody can find a hash that equals the target": r"'little'\) < ",
    "no block has 20,000 bytes, because its size is odd": r"encode_block\(block\)\) < ",
    "the node may choose more coins than it needs": r"if needed (>= 0|> -1)|without needed -=",
    "a known block is checked again, with the same result": r"without if block_hash.* in self.chains",
    "orphans may be checked in any order": r"waiting.pop\(-1\)",
    "the node may send more valid blocks, also genesis": r"self.tip.height (>= 0|> -1)",
}


def is_correct(mutant):
    return any(re.search(pattern, mutant.change) for pattern in SURVIVORS.values())


class WrongNodesTest(ProgramTest):
    def survivors(self, sources):
        """Returns the indexes of the nodes that pass on some seed. Neighbours in the list tend to fail the same stage."""
        likely = 1

        def survives(index):
            nonlocal likely
            command, stage = wrong_node(self.folder / str(index), sources[index]), likely
            for seed in seeds(3):
                if not (stage := failing_stage(command, seed, stage)):
                    return True
                likely = stage
            return False

        return [index for index, has_survived in enumerate(two_at_a_time(survives, range(len(sources)))) if has_survived]

    def test_exactly_the_correct_mutants_of_the_solution_pass(self):
        mutants = list(mutants_of(changed([])))
        mutants = mutants if IS_LONG else [each for each in mutants if not is_correct(each)][::50]
        survivors = self.survivors([each.source for each in mutants])
        print(f"The lab catches {len(mutants) - len(survivors)} of {len(mutants)} mutants", flush=True)
        self.assertEqual([mutants[index].change for index in survivors], [each.change for each in mutants if is_correct(each)])

    def test_mistakes_in_a_node_with_undo_records_are_caught(self):
        rows = [("no mistake", []), *MISTAKES[::1 if IS_LONG else 10]]
        survivors = self.survivors([changed(changes, Path(__file__).with_name("undo_node.py")) for _, changes in rows])
        self.assertEqual([rows[index][0] for index in survivors], ["no mistake"])


if __name__ == "__main__":
    unittest.main()
