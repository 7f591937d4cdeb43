// SPDX-License-Identifier: Apache-2.0
// Shares on a network where nearly every hash is a share, and none is a block.
#include "node/stratum/share_judge.hpp"

#include <gtest/gtest.h>

#include "node/stratum/limits.hpp"
#include "tests/support/fake_node.hpp"

namespace bezant::test {
namespace {

class EasyShares : public testing::Test, public node::NodeListener {
protected:
    EasyShares() {
        context.fixed_difficulty =
            stratum::ShareDifficulty::of_exponent(stratum::ShareDifficulty::exponent_min);
        judge.emplace(context, stratum::ShareJudge::ProgramExtranonce{});
        for (int i = 0; i < 2; ++i) (void)judge->make_job(context.works.renew(), false);
    }

    /// Submits a new share for this job. Returns whether it is accepted.
    bool accepts(std::uint64_t job) {
        return accepts(job, static_cast<std::uint32_t>(unix_seconds(node.now())));
    }
    bool accepts(std::uint64_t job, std::uint32_t time) {
        while (true) {
            const auto verdict =
                judge->judge({.job = job, .rolled = {}, .time = time, .nonce = ++nonce}, "alice");
            if (verdict || verdict.error().outcome != stratum::ShareOutcome::low)
                return verdict.has_value();
        }
    }
    void noticed(const Notice& /*notice*/, Time /*now*/) override { ++notices; }
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

    FakeNode node{1, "main"};
    stratum::StratumContext context{node};
    std::optional<stratum::ShareJudge> judge;
    std::uint32_t nonce = 0;
    std::size_t notices = 0;
};

TEST_F(EasyShares, AreNotSubmittedToTheNode) {
    node.add_listener(*this);
    EXPECT_TRUE(accepts(1));
    EXPECT_EQ(notices, 0U);
}

TEST_F(EasyShares, MayHaveTheEarliestTimeOfABlock) {
    const std::uint32_t earliest = node.archive().parameters().genesis.header.time + 1;
    EXPECT_TRUE(accepts(1, earliest));
    EXPECT_FALSE(accepts(1, earliest - 1));
}

TEST_F(EasyShares, EndTheOldestJobWhenThereAreTooManyToRemember) {
    for (std::size_t i = 0; i < stratum::shares_remembered_max; ++i) ASSERT_TRUE(accepts(1)) << i;
    EXPECT_TRUE(accepts(2));
    EXPECT_FALSE(accepts(1));
    for (int i = 0; i < 3; ++i) EXPECT_TRUE(accepts(2)) << "the old shares have made room";
}

TEST_F(EasyShares, StillCountAfterAJobInTheSameMoment) {
    stratum::DifficultyControl control{node.now()};
    for (int i = 1; i < stratum::DifficultyControl::shares_enough; ++i) control.count_share();
    control.adjust(node.now(), {});
    control.count_share();
    EXPECT_TRUE(control.is_flooded(node.now()));
}

}  // namespace
}  // namespace bezant::test
