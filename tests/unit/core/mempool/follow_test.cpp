// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/pool_world.hpp"

#include "tests/unit/core/mempool/people.hpp"

namespace bezant {
namespace {

using test::bob;
using test::carol;
using test::Person;
using test::PoolWorld;
using testing::ElementsAre;
using testing::IsEmpty;

TEST(Follow, ConfirmedPaymentsAreRemovedAndTheirChildrenStay) {
    PoolWorld world;
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 1, carol);
    ASSERT_TRUE(world.offer(parent));
    ASSERT_TRUE(world.offer(child));
    const auto change = world.extend(genesis_index, {parent}, 1);
    EXPECT_THAT(change.confirmed, ElementsAre(world.archived(parent)));
    EXPECT_THAT(change.dropped, IsEmpty());
    EXPECT_THAT(world.pool.payments(), ElementsAre(world.archived(child)));
}

TEST(Follow, PaymentsInConflictWithABlockAreDroppedWithTheirDescendants) {
    PoolWorld world;
    const auto held = world.payment({world.coin(0)}, 1, bob);
    const auto child = world.payment({test::coin_of(held, 0, bob)}, 1, carol);
    const auto rival = world.payment({world.coin(0)}, 2, carol);
    ASSERT_TRUE(world.offer(held));
    ASSERT_TRUE(world.offer(child));
    const auto change = world.extend(genesis_index, {rival}, 2);
    ASSERT_EQ(change.dropped.size(), 2U);
    EXPECT_EQ(change.dropped[0].payment, world.archived(held));
    EXPECT_EQ(change.dropped[0].winner, world.archived(rival));
    EXPECT_EQ(change.dropped[1].payment, world.archived(child));
    EXPECT_EQ(change.dropped[1].winner, world.archived(rival));
    EXPECT_EQ(world.pool.size(), 0U);
}

TEST(Follow, PaymentsOfDisconnectedBlocksReturnInOrder) {
    PoolWorld world;
    const auto first = world.payment({world.coin(0)}, 1, bob);
    const auto second = world.payment({test::coin_of(first, 0, bob)}, 1, carol);
    const auto third = world.payment({test::coin_of(second, 0, carol)}, 1, bob);
    world.extend(genesis_index, {first}, 1);
    world.extend(world.last_block, {second}, 1);
    ASSERT_TRUE(world.offer(third));
    world.extend(genesis_index, {});
    world.extend(world.last_block, {});
    const auto change = world.extend(world.last_block, {});
    EXPECT_THAT(change.returned, ElementsAre(world.archived(first), world.archived(second)));
    EXPECT_THAT(change.dropped, IsEmpty());
    EXPECT_THAT(world.pool.payments(),
                ElementsAre(world.archived(first), world.archived(second), world.archived(third)));
}

/// A chain of payments with falling fees.
std::vector<Transaction> chain_of_payments(const PoolWorld& world, std::uint64_t count) {
    std::vector<Transaction> chain;
    test::Spend coin = world.coin(0);
    for (std::uint64_t left = count; left > 0; --left) {
        chain.push_back(world.payment({coin}, 1 + left / 8, bob));
        coin = test::coin_of(chain.back(), 0, bob);
    }
    return chain;
}

TEST(Follow, AChainOfAnyLengthReturnsFromDisconnectedBlocks) {
    PoolWorld world;
    const auto chain = chain_of_payments(world, 40);
    const auto middle = chain.begin() + 20;
    world.extend(genesis_index, {chain.begin(), middle}, 1);
    world.extend(world.last_block, {middle, chain.end()}, 1);
    ASSERT_EQ(world.pool.size(), 0U);
    std::vector<TransactionIndex> all;
    for (const Transaction& payment : chain) all.push_back(world.archived(payment));

    world.extend(genesis_index, {});
    world.extend(world.last_block, {});
    const auto change = world.extend(world.last_block, {});
    EXPECT_EQ(change.returned, all);
    EXPECT_THAT(change.dropped, IsEmpty());
    EXPECT_EQ(world.pool.select(1'000'000).payments, all);

    const auto next = world.offer(world.payment({test::coin_of(chain.back(), 0, bob)}, 1, bob));
    ASSERT_FALSE(next);
    EXPECT_TRUE(std::holds_alternative<TooLongChain>(next.error()))
        << "the limit holds for new payments";
}

TEST(Follow, DescendantsOfAReturningChainStay) {
    PoolWorld world;
    const auto chain = chain_of_payments(world, 50);
    world.extend(genesis_index, {chain.begin(), chain.begin() + 30}, 1);
    for (auto payment = chain.begin() + 30; payment != chain.end(); ++payment)
        ASSERT_TRUE(world.offer(*payment));
    world.extend(genesis_index, {});
    const auto change = world.extend(world.last_block, {});
    EXPECT_THAT(change.dropped, IsEmpty());
    EXPECT_EQ(world.pool.size(), 50U);
}

/// A miner can put a chain of thousands of payments into a block. Visiting all ancestors or
/// descendants of each would take minutes.
TEST(Follow, AVeryLongChainReturnsAndIsEvicted) {
    constexpr std::size_t length = 20'000;
    PoolWorld world{{.bytes_max = 100'000}};
    world.extend(genesis_index, chain_of_payments(world, length), 1);
    world.extend(genesis_index, {});
    ASSERT_EQ(world.extend(world.last_block, {}).returned.size(), length);
    EXPECT_EQ(world.pool.select(4'000'000).payments.size(), length);
    const auto admission = world.offer(world.payment({world.coin(1)}, 10'000, bob));
    ASSERT_TRUE(admission);
    EXPECT_GT(admission->evicted.size(), length / 2);
    EXPECT_LE(world.pool.bytes(), 100'000U);
}

TEST(Follow, PaymentsOfBothBranchesStayConfirmed) {
    PoolWorld world;
    const auto payment = world.payment({world.coin(0)}, 1, bob);
    world.extend(genesis_index, {payment}, 1);
    world.extend(genesis_index, {payment}, 1);
    const auto change = world.extend(world.last_block, {});
    EXPECT_THAT(change.returned, IsEmpty());
    EXPECT_THAT(change.dropped, IsEmpty());
    EXPECT_EQ(world.pool.size(), 0U);
}

TEST(Follow, DoubleSpendInTheNewBranchDropsThePaymentAndItsDescendants) {
    PoolWorld world;
    const auto paid = world.payment({world.coin(0)}, 1, bob);
    const auto heir = world.payment({test::coin_of(paid, 0, bob)}, 1, carol);
    const auto rival = world.payment({world.coin(0)}, 1, carol);
    world.extend(genesis_index, {paid}, 1);
    ASSERT_TRUE(world.offer(heir));
    world.extend(genesis_index, {rival}, 1);
    const auto change = world.extend(world.last_block, {});
    ASSERT_EQ(change.dropped.size(), 2U);
    EXPECT_EQ(change.dropped[0].payment, world.archived(paid));
    EXPECT_EQ(change.dropped[1].payment, world.archived(heir));
    for (const auto& dropped : change.dropped) EXPECT_EQ(dropped.winner, world.archived(rival));
    EXPECT_EQ(world.pool.size(), 0U);
}

TEST(Follow, OrphanIsAddedWhenABlockCreatesItsCoins) {
    PoolWorld world;
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 1, carol);
    ASSERT_FALSE(world.offer(child));
    const auto change = world.extend(genesis_index, {parent}, 1);
    EXPECT_THAT(change.adopted, ElementsAre(world.archived(child)));
    EXPECT_TRUE(world.pool.contains(world.archived(child)));
}

TEST(Follow, PaymentOfADisconnectedCoinbaseIsDropped) {
    PoolWorld world;
    world.extend(genesis_index, {});
    const auto mined = world.last_block;
    for (std::uint32_t i = 0; i < world.archive.parameters().coinbase_maturity; ++i) {
        world.extend(world.last_block, {});
    }
    const Transaction coinbase = world.archive.assemble(mined).transactions.front();
    const auto spend = world.payment({test::coin_of(coinbase, 0, world.miner)}, 1, bob);
    ASSERT_TRUE(world.offer(spend));
    world.miner = Person{"another miner"};
    world.extend(genesis_index, {});
    for (std::uint32_t i = 0; i <= world.archive.parameters().coinbase_maturity; ++i) {
        const PoolChange change = world.extend(world.last_block, {});
        if (change.dropped.empty()) continue;
        EXPECT_EQ(change.dropped.front().payment, world.archived(spend));
        EXPECT_EQ(change.dropped.front().winner, std::nullopt) << "no other payment spent the coin";
    }
    EXPECT_EQ(world.pool.size(), 0U);
    EXPECT_FALSE(world.pool.is_orphan(world.archived(spend)));
}

}  // namespace
}  // namespace bezant
