// SPDX-License-Identifier: Apache-2.0
// Where blocks differ in work, the chain with most work wins, not the longest.
#include <gtest/gtest.h>

#include "core/chain/local_chain.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/rules/signature_verifier.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/unit/core/chain/late.hpp"

namespace bezant {
namespace {

Parameters quickly_adjusting() {
    Parameters rules = built_in_parameters("local").value();
    rules.schedule = TargetSchedule::asert;
    rules.half_life_seconds = rules.block_interval_seconds;
    set_genesis(rules, rules.genesis.header.time, CompactTarget{0x2007ffff}, {});
    return rules;
}

struct MostWork : testing::Test {
    /// Returns the blocks of a new branch off genesis, with this time between them.
    std::vector<BlockIndex> branch(std::size_t length, std::uint32_t gap) {
        std::vector<BlockIndex> blocks;
        for (BlockIndex last = genesis_index; blocks.size() < length; blocks.push_back(last)) {
            const ParentContext parent = archive.context_of(last);
            const test::BlockPosition position{archive.blocks()[last].hash, next(parent.height),
                                               parent.time + gap, next_target(parent, rules)};
            last = archive.add_block(test::make_block(position, miner, {}, {}, rules)).value();
        }
        return blocks;
    }

    const Parameters rules = quickly_adjusting();
    const test::Person miner{"miner"};
    DirectVerifier verifier;
    Archive archive{rules, verifier};
};

TEST_F(MostWork, AShorterChainWithMoreWorkWinsInEveryOrderOfArrival) {
    const auto heavy = branch(2, 1);
    const auto light = branch(4, 100);
    std::vector<BlockIndex> bodies = heavy;
    bodies.insert(bodies.end(), light.begin(), light.end());
    for (bool is_new_order = true; is_new_order;
         is_new_order = std::ranges::next_permutation(bodies).found) {
        LocalChain chain{archive};
        for (const BlockIndex body : bodies) {
            for (const BlockIndex header : body <= heavy.back() ? heavy : light)
                ASSERT_TRUE(chain.accept_header(header, test::late));
            ASSERT_TRUE(chain.accept_body(body));
        }
        ASSERT_EQ(chain.best_header(), heavy.back());
        ASSERT_EQ(chain.tip(), heavy.back());
        ASSERT_EQ(chain.set_aside(heavy.back()).to, light.back());
        ASSERT_EQ(chain.reconsider(heavy.back()).to, heavy.back());
    }
}

}  // namespace
}  // namespace bezant
