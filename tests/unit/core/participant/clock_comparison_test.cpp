// SPDX-License-Identifier: Apache-2.0
// Whether a participant notices that its clock differs from those of its peers.
#include <gtest/gtest.h>

#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

constexpr Duration a_day = seconds(86'400);

class ClockComparison : public testing::Test {
protected:
    /// A peer that was asked for its headers, and had none. Its clock is right.
    std::shared_ptr<Stranger> peer() {
        const auto stranger = network.stranger(0);
        network.says(*stranger, ClockMessage{network.now(), ClockMessage::Role::statement});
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
        answers(stranger, ahead);
    }
    /// The peer tells its time, if it was asked for that.
    void answers(Stranger& stranger, Duration ahead = {}) {
        using enum ClockMessage::Role;
        const bool is_asked =
            std::ranges::count(stranger.heard<ClockMessage>(), question, &ClockMessage::role) > 0;
        stranger.inbox.clear();
        if (is_asked) network.says(stranger, ClockMessage{network.now() + ahead, answer});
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

TEST_F(ClockComparison, AnOldBlockOnlyCausesAQuestion) {
    const auto stranger = peer();
    network.set_clock_ahead(0, a_day);
    network.says(*stranger, BlockMessage{.block = network.block_on(genesis_index)});
    EXPECT_EQ(told(), Told{}) << "the peer may announce old blocks that it has just received";
    answers(*stranger);
    EXPECT_EQ(told(), Told{"-86400"});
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
    network.says(*stranger, ClockMessage{network.now(), ClockMessage::Role::statement});
    stranger->inbox.clear();
    const Parameters& parameters = network.archive().parameters();
    BlockHeader header{.version = 2,
                       .previous = parameters.genesis_hash,
                       .merkle_root = {},
                       .time = static_cast<std::uint32_t>(unix_seconds(network.now() + a_day)),
                       .target = parameters.target_limit,
                       .nonce = 0};
    network.says(*stranger, NewHeaders{.headers = {header}});
    EXPECT_TRUE(stranger->heard<ClockMessage>().empty()) << "it breaks another rule";
    header.version = 1;
    network.says(*stranger, NewHeaders{.headers = {header}});
    EXPECT_EQ(stranger->heard<ClockMessage>().size(), 1U);
}

}  // namespace
}  // namespace bezant::test
