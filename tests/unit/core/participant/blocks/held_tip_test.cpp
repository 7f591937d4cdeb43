// SPDX-License-Identifier: Apache-2.0
// Announcing a tip while headers of a much longer chain are known.
#include <gtest/gtest.h>

#include "core/participant/limits.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

class HeldTip : public testing::Test {
protected:
    std::shared_ptr<Stranger> stranger_with(const std::vector<BlockIndex>& chain) {
        auto stranger = network.stranger(0);
        network.says(*stranger, Headers{.headers = chain});
        return stranger;
    }
    /// A chain that is too long to be announced whole, and whose first block is invalid.
    std::vector<BlockIndex> invalid_chain() {
        const BlockIndex bad = network.block_on(genesis_index, {}, Amount{1});
        std::vector<BlockIndex> chain = network.chain_on(bad, headers_announced_max + 5);
        chain.insert(chain.begin(), bad);
        return chain;
    }
    /// Makes a block the tip that was found long ago.
    BlockIndex old_tip() {
        const BlockIndex tip = network.block_on(genesis_index);
        const auto peer = stranger_with({tip});
        network.says(*peer, BlockMessage{.block = tip});
        EXPECT_EQ(network.tip(0), tip);
        return tip;
    }
    [[nodiscard]] std::vector<BlockIndex> heard() const {
        std::vector<BlockIndex> blocks;
        for (const Headers& message : listener->heard<Headers>())
            blocks.insert(blocks.end(), message.headers.begin(), message.headers.end());
        return blocks;
    }

    TestNetwork network{1};
    std::shared_ptr<Stranger> listener = stranger_with({});
};

TEST_F(HeldTip, ANewBlockIsAnnouncedAtOnce) {
    const auto liar = stranger_with(invalid_chain());
    const BlockIndex own = network.mine(0);
    EXPECT_EQ(heard(), std::vector{own});
}

TEST_F(HeldTip, AnOldTipIsAnnouncedWhenTheLongerChainIsFoundInvalid) {
    const auto chain = invalid_chain();
    const auto liar = stranger_with(chain);
    const BlockIndex tip = old_tip();
    EXPECT_TRUE(heard().empty()) << "we seem to be catching up";
    const auto debtor = stranger_with({network.block_on(genesis_index)});
    network.says(*liar, BlockMessage{.block = chain.front()});
    EXPECT_FALSE(liar->connected);
    EXPECT_EQ(heard(), std::vector{tip});
}

TEST_F(HeldTip, AnOldTipIsAnnouncedWhenNoPeerSendsTheLongerChain) {
    const auto silent = stranger_with(invalid_chain());
    silent->answers_pings = false;
    const BlockIndex tip = old_tip();
    network.run_for(seconds(19));
    EXPECT_TRUE(heard().empty());
    network.run_for(seconds(2));
    EXPECT_EQ(heard(), std::vector{tip});
    network.run_for(seconds(600));
    EXPECT_EQ(heard(), std::vector{tip}) << "once";
}

}  // namespace
}  // namespace bezant::test
