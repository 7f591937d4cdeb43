// SPDX-License-Identifier: Apache-2.0
// Whether a participant notices that its clock differs from those of its peers.
#include <gtest/gtest.h>

#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

constexpr Duration a_day = seconds(86'400);

class ClockComparison : public testing::Test {
protected:
    /// A peer that was asked for its headers, and had none.
    std::shared_ptr<Stranger> peer() {
        const auto stranger = network.stranger(0);
        network.says(*stranger, Headers{});
        return stranger;
    }
    /// The peer announces a block that was made just now, by a clock that is ahead by `ahead`, and
    /// sends it if its header is accepted.
    void announces_new_block(Stranger& stranger, Duration ahead = {}) {
        Block block = network.unknown_block_on(genesis_index);
        block.header.time = static_cast<std::uint32_t>(unix_seconds(network.now() + ahead));
        const BlockIndex index = network.add(block);
        network.says(stranger, Headers{.headers = {index}});
        if (network[0].chain().has_header(index))
            network.says(stranger, BlockMessage{.block = index});
        EXPECT_TRUE(stranger.connected);
    }
    /// By how many seconds the peers' clocks are ahead, according to each notice.
    std::vector<std::string> told() {
        std::vector<std::string> differences;
        for (const Noticed& notice : network.effects(0).of_kind("clock_differs"))
            differences.push_back(notice.detail);
        return differences;
    }
    using Told = std::vector<std::string>;

    TestNetwork network{1};
};

TEST_F(ClockComparison, ReportsOnceThatTheClockIsBehind) {
    network.set_clock_ahead(0, Duration{} - a_day);
    const auto first = peer();
    announces_new_block(*first);
    EXPECT_EQ(told(), Told{"86400"});
    EXPECT_EQ(network[0].clock_difference(), a_day);
    const auto second = peer();
    for (int i = 0; i < 5; ++i) {
        network.run_for(seconds(600));
        announces_new_block(i % 2 == 0 ? *first : *second);
    }
    EXPECT_EQ(told(), Told{"86400"}) << "nothing has changed";
}

TEST_F(ClockComparison, ReportsThatTheClockIsRightAgain) {
    network.set_clock_ahead(0, Duration{} - a_day);
    const auto stranger = peer();
    announces_new_block(*stranger);
    network.set_clock_ahead(0, {});
    announces_new_block(*stranger);
    EXPECT_EQ(told(), (Told{"86400", "0"}));
    network.set_clock_ahead(0, Duration{} - a_day * 2);
    announces_new_block(*stranger);
    EXPECT_EQ(told(), (Told{"86400", "0", "172800"}));
}

TEST_F(ClockComparison, ReportsAfterTwoBlocksThatTheClockIsAhead) {
    const auto stranger = peer();
    network.set_clock_ahead(0, a_day);
    announces_new_block(*stranger);
    network.run_for(seconds(59));
    announces_new_block(*stranger);
    EXPECT_EQ(told(), Told{}) << "the peer may announce old blocks that it has just received";
    network.run_for(seconds(1));
    announces_new_block(*stranger);
    EXPECT_EQ(told(), Told{"-86400"});
}

TEST_F(ClockComparison, AWholeBlockCountsLikeItsHeader) {
    const auto stranger = peer();
    network.set_clock_ahead(0, a_day);
    const auto blocks = network.chain_on(genesis_index, 2);
    network.says(*stranger, BlockMessage{.block = blocks[0]});
    network.run_for(seconds(60));
    network.says(*stranger, BlockMessage{.block = blocks[1]});
    EXPECT_EQ(told().size(), 1U);
}

TEST_F(ClockComparison, OldBlocksOfAnIdleNetworkDoNotCount) {
    const auto stranger = network.stranger(0);
    network.set_clock_ahead(0, a_day);
    announces_new_block(*stranger);  // the answer to the question that each peer is asked
    const auto other = peer();
    network.run_for(seconds(60));
    announces_new_block(*stranger);
    EXPECT_EQ(told(), Told{}) << "only one of the two blocks was announced";
    network.run_for(seconds(3'600));
    announces_new_block(*stranger, seconds(-1'000));
    EXPECT_EQ(told(), Told{}) << "the two are not of the same age";
}

TEST_F(ClockComparison, HalfOfThePeersAreNotEnough) {
    const auto right = peer();
    announces_new_block(*right);
    const auto wrong = peer();
    announces_new_block(*wrong, a_day);
    EXPECT_EQ(told(), Told{});
    const auto too = peer();
    announces_new_block(*too, a_day);
    EXPECT_EQ(told(), Told{"86400"});
}

TEST(ClockComparisonOfNewcomers, ComparesTheTimesOfAChainThatMustShowItsWork) {
    TestNetwork network{1, {.options = {.minimum_work = Uint256::power_of_two(77)}}};
    const auto stranger = network.stranger(0);
    const Parameters& parameters = network.archive().parameters();
    BlockHeader header{.version = 2,
                       .previous = parameters.genesis_hash,
                       .merkle_root = {},
                       .time = static_cast<std::uint32_t>(unix_seconds(network.now() + a_day)),
                       .target = parameters.target_limit,
                       .nonce = 0};
    network.says(*stranger, NewHeaders{.headers = {header}});
    EXPECT_TRUE(network.effects(0).of_kind("clock_differs").empty()) << "it breaks another rule";
    header.version = 1;
    network.says(*stranger, NewHeaders{.headers = {header}});
    EXPECT_EQ(network.effects(0).of_kind("clock_differs").size(), 1U);
}

}  // namespace
}  // namespace bezant::test
