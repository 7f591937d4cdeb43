// SPDX-License-Identifier: Apache-2.0
// Fetching the bodies of a rival branch while the miner of the best header withholds its body.
#include <gtest/gtest.h>

#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

class RivalSync : public testing::Test {
protected:
    std::shared_ptr<Stranger> stranger_with(const std::vector<BlockIndex>& chain) {
        auto stranger = network.stranger(0);
        network.says(*stranger, Headers{.headers = chain});
        return stranger;
    }
    static std::vector<BlockIndex> asked_of(const Stranger& stranger) {
        std::vector<BlockIndex> asked;
        for (const GetData& request : stranger.heard<GetData>())
            asked.insert(asked.end(), request.blocks.begin(), request.blocks.end());
        return asked;
    }
    void gives(Stranger& stranger, BlockIndex block) {
        network.says(stranger, BlockMessage{.block = block});
    }

    TestNetwork network{1};
};

TEST_F(RivalSync, AWithheldBestBlockDoesNotHideARival) {
    const BlockIndex withheld = network.block_on(genesis_index);
    const BlockIndex rival = network.block_on(genesis_index);
    const auto finder = stranger_with({withheld});
    const auto silent = stranger_with({rival});
    const auto honest = stranger_with({rival});
    ASSERT_EQ(network[0].chain().best_header(), withheld);
    EXPECT_EQ(asked_of(*silent), std::vector{rival});
    EXPECT_TRUE(asked_of(*honest).empty()) << "one peer is asked at a time";
    network.run_for(seconds(21));
    EXPECT_EQ(asked_of(*honest), std::vector{rival});
    gives(*honest, rival);
    EXPECT_EQ(network.tip(0), rival);
}

TEST_F(RivalSync, AsksAnotherPeerAfterOneHasLeft) {
    const BlockIndex withheld = network.block_on(genesis_index);
    const BlockIndex rival = network.block_on(genesis_index);
    const auto finder = stranger_with({withheld});
    const auto leaving = stranger_with({rival});
    const auto staying = stranger_with({rival});
    network.hang_up(*leaving);
    network.run_for(seconds(1));
    EXPECT_EQ(asked_of(*staying), std::vector{rival});
}

TEST_F(RivalSync, AsksEveryPeerThatAnnouncedTheBranch) {
    const auto withheld = network.chain_on(genesis_index, 1);
    const auto rival = network.chain_on(genesis_index, 1);
    const auto finder = stranger_with(withheld);
    std::vector<std::shared_ptr<Stranger>> silent;
    for (int i = 0; i < 5; ++i) {
        silent.push_back(stranger_with(rival));
        silent.back()->answers_pings = false;
    }
    const auto honest = stranger_with(rival);
    network.run_for(seconds(5 * 20 + 1));
    for (const auto& peer : silent) EXPECT_EQ(asked_of(*peer), rival);
    EXPECT_EQ(asked_of(*honest), rival);
}

// Bodies of a rival branch may arrive in any order, the last one before the first.
TEST_F(RivalSync, FillsAGapFromAnotherPeer) {
    const auto withheld = network.chain_on(genesis_index, 3);
    const auto rival = network.chain_on(genesis_index, 3);
    const auto finder = stranger_with(withheld);
    const auto forgetful = stranger_with(rival);
    const auto honest = stranger_with(rival);
    ASSERT_EQ(asked_of(*forgetful), rival);
    gives(*forgetful, rival[2]);
    gives(*forgetful, rival[1]);
    network.run_for(seconds(21));
    EXPECT_EQ(asked_of(*honest), std::vector{rival[0]});
    gives(*honest, rival[0]);
    EXPECT_EQ(network.tip(0), rival.back());
}

TEST_F(RivalSync, ReplacesAStallingPeerAtOnce) {
    const auto withheld = network.chain_on(genesis_index, 70);
    const auto rival = network.chain_on(genesis_index, 60);
    const auto finder = stranger_with(withheld);
    const auto stuck = stranger_with(rival);
    const auto quick = stranger_with(rival);
    for (std::size_t given = 0; given < asked_of(*quick).size(); ++given)
        gives(*quick, asked_of(*quick)[given]);
    EXPECT_EQ(network.tip(0), rival.back());
}

}  // namespace
}  // namespace bezant::test
