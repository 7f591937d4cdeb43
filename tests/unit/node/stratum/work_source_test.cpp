// SPDX-License-Identifier: Apache-2.0
// Blocks for mining programs, and searching for blocks on the node itself.
#include "node/stratum/work_source.hpp"

#include <gtest/gtest.h>

#include "core/ledger/codec.hpp"
#include "node/stratum/block_search.hpp"
#include "node/stratum/block_verdict.hpp"
#include "node/stratum/limits.hpp"
#include "tests/support/fake_node.hpp"

namespace bezant::test {
namespace {

using stratum::BlockVerdict;
using stratum::BlockWork;
using stratum::Extranonce;
using stratum::Solution;
using stratum::WorkSource;

class Work : public testing::Test {
protected:
    void pay(std::uint32_t coin) {
        node.handle(
            PaymentSubmitted{node.add_transaction(node.payment(node.coin(coin), node.miner))});
    }
    [[nodiscard]] std::uint32_t height() const { return node.participant().chain().height().value; }
    /// Finds a nonce that solves the block with this extranonce.
    static Solution solve(const BlockWork& work, const Extranonce& extranonce) {
        Solution solution{.extranonce = extranonce, .time = work.block().header.time, .nonce = 0};
        BlockHeader header = work.header_with(solution);
        mine(header);
        solution.nonce = header.nonce;
        return solution;
    }
    static Extranonce extranonce(Byte number) {
        Extranonce all{};
        all.fill(number);
        return all;
    }

    FakeNode node;
    WorkSource source{node};
};

TEST_F(Work, GivesAValidBlockForAnyExtranonce) {
    for (std::uint32_t coin = 0; coin < 6; ++coin) pay(coin);
    const auto work = source.current().work;
    ASSERT_EQ(work->block().transactions.size(), 7U);
    const Solution solution = solve(*work, extranonce(0xab));
    const Block block = work->block_with(solution);
    EXPECT_EQ(merkle_root(block), work->header_with(solution).merkle_root);
    EXPECT_EQ(block.transactions.front(), work->coinbase_with(extranonce(0xab)));
    EXPECT_EQ(stratum::submit(node, block).kind, BlockVerdict::Kind::accepted);
    EXPECT_EQ(height(), 1U);
}

TEST_F(Work, SplitsTheCoinbaseAtTheExtranonce) {
    const auto work = source.current().work;
    Bytes joined{work->before_extranonce().begin(), work->before_extranonce().end()};
    const Extranonce middle = extranonce(7);
    joined.insert(joined.end(), middle.begin(), middle.end());
    joined.insert(joined.end(), work->after_extranonce().begin(), work->after_extranonce().end());
    EXPECT_EQ(joined, encoded(work->coinbase_with(middle)));
}

TEST_F(Work, IsReplacedAfterAWhileWithNewPayments) {
    const std::uint64_t first = source.current().number;
    pay(0);
    EXPECT_EQ(source.current().number, first);
    node.wait(stratum::work_age_max);
    EXPECT_NE(source.current().number, first);
    EXPECT_EQ(source.current().work->block().transactions.size(), 2U);
    EXPECT_NE(source.find(first), nullptr) << "earlier work is still valid";
}

TEST_F(Work, IsReplacedWhenTheClockIsSetBack) {
    const std::uint64_t first = source.current().number;
    node.wait(seconds(-3'600));
    EXPECT_NE(source.current().number, first);
}

TEST_F(Work, IsForgottenWhenTheTipChanges) {
    const std::uint64_t first = source.current().number;
    node.extend();
    EXPECT_EQ(source.find(first), nullptr);
    const auto& next = source.current();
    EXPECT_GT(next.number, first) << "numbers are never reused";
    EXPECT_EQ(next.work->block().header.previous,
              node.archive().blocks()[node.participant().chain().tip()].hash);
}

TEST_F(Work, OnlyTheLatestIsRemembered) {
    const std::uint64_t first = source.renew().number;
    for (std::size_t i = 1; i < stratum::works_max; ++i) (void)source.renew();
    EXPECT_NE(source.find(first), nullptr);
    (void)source.renew();
    EXPECT_EQ(source.find(first), nullptr);
    EXPECT_NE(source.find(first + 1), nullptr);
}

TEST_F(Work, HasTheLowestTimeThatTheRulesAllow) {
    Solution solution = solve(*source.current().work, {});
    const auto submit_at = [&](std::uint32_t time) {
        Block block = source.current().work->block_with(solution);
        block.header.time = time;
        mine(block.header);
        return stratum::submit(node, block);
    };
    const std::uint32_t lowest = source.current().work->time_min();
    EXPECT_EQ(submit_at(lowest - 1).rejection->reason, Reason::time_too_early);
    EXPECT_EQ(submit_at(lowest).kind, BlockVerdict::Kind::accepted);
}

TEST_F(Work, VerdictsDistinguishStaleAndDuplicateBlocks) {
    const Block first = source.current().work->block_with(solve(*source.current().work, {}));
    const Block rival =
        source.current().work->block_with(solve(*source.current().work, extranonce(1)));
    EXPECT_EQ(stratum::submit(node, first).kind, BlockVerdict::Kind::accepted);
    EXPECT_EQ(stratum::submit(node, first).kind, BlockVerdict::Kind::duplicate);
    EXPECT_EQ(stratum::submit(node, rival).kind, BlockVerdict::Kind::stale);
    Block bad = rival;
    bad.header.previous = {};
    mine(bad.header);
    const BlockVerdict verdict = stratum::submit(node, bad);
    EXPECT_EQ(verdict.kind, BlockVerdict::Kind::refused);
    EXPECT_EQ(verdict.rejection->reason, Reason::unknown_parent);
    EXPECT_TRUE(node.listeners.empty()) << "all listeners are removed";
}

TEST_F(Work, ASearchFindsBlocksOnTheCurrentTip) {
    stratum::BlockSearch search{node, node.miner.owner, 1'000};
    for (std::uint32_t i = 1; i <= 3; ++i) {
        const auto found = search.step();
        ASSERT_TRUE(found) << "the target is easy";
        EXPECT_EQ(found->transactions.front().outputs.front().owner, node.miner.owner);
        EXPECT_EQ(stratum::submit(node, *found).kind, BlockVerdict::Kind::accepted);
        EXPECT_EQ(height(), 2 * i - 1);
        node.extend();
    }
}

TEST_F(Work, ASearchEndsAfterTheGivenTries) {
    stratum::BlockSearch search{node, node.miner.owner, 1};
    std::size_t found = 0;
    while (!search.is_exhausted()) found += search.step() ? 1U : 0U;
    EXPECT_LE(found, 1U);
    EXPECT_FALSE(search.step());
}

TEST_F(Work, IsReplacedOnceWhenTheTimeIsSetOrTheTipChanges) {
    const std::uint64_t first = source.current().number;
    node.handle(LedgerTimeSet{node.now() + seconds(100)});
    for (int i = 0; i < 2; ++i) EXPECT_EQ(source.current().number, first + 1);
    node.extend();
    for (int i = 0; i < 2; ++i) EXPECT_EQ(source.current().number, first + 2);
}

TEST_F(Work, ASearchTriesTheNoncesOfEachBlockInTurn) {
    stratum::BlockSearch search{node, node.miner.owner, 0};
    for (int blocks = 0; blocks < 10; ++blocks) {
        node.wait(seconds(1));
        std::optional<Block> found;
        std::uint32_t tries = 0;
        for (; !found && tries < 100; ++tries) {
            search.renew_tries(1);
            found = search.step();
        }
        ASSERT_TRUE(found);
        EXPECT_EQ(found->header.nonce, tries - 1);
        EXPECT_EQ(found->transactions.size(), 1U);
    }
}

/// A search that has tried one nonce in vain: a block takes ten thousand.
class BegunSearch : public testing::Test {
protected:
    void begin() {
        search.renew_tries(1);
        ASSERT_FALSE(search.step());
    }
    Block finish() {
        search.renew_tries(1'000'000);
        std::optional<Block> found;
        while (!found && !search.is_exhausted()) found = search.step();
        return found.value();
    }

    FakeNode node{10, "classroom"};
    stratum::BlockSearch search{node, node.miner.owner, 0};
};

TEST_F(BegunSearch, TakesNewPaymentsWhenItsBlockIsOldOrTheClockIsSetBack) {
    std::uint32_t coin = 0;
    for (const auto& [wait, is_renewed] : {std::pair{Duration{}, false},
                                           {stratum::work_age_max - Duration{1}, false},
                                           {stratum::work_age_max, true},
                                           {Duration{-1}, true}}) {
        begin();
        const Transaction payment = node.payment(node.coin(coin++), node.miner);
        node.handle(PaymentSubmitted{node.add_transaction(payment)});
        node.wait(wait);
        EXPECT_EQ(finish().transactions.size(), is_renewed ? coin + 1 : coin) << wait.microseconds;
    }
}

TEST_F(BegunSearch, MovesToANewTip) {
    begin();
    const BlockIndex tip = node.extend();
    EXPECT_EQ(finish().header.previous, node.archive().blocks()[tip].hash);
}

}  // namespace
}  // namespace bezant::test
