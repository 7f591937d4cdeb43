// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <bit>

#include "core/base/random.hpp"
#include "core/ledger/codec.hpp"
#include "tests/seeds.hpp"
#include "tests/support/pool_world.hpp"
#include "tests/unit/core/mempool/people.hpp"

namespace bezant {
namespace {

using test::bob;
using test::carol;
using test::Person;
using test::PoolWorld;
using testing::ElementsAre;

TEST(Selection, BestFeeRateComesFirst) {
    PoolWorld world;
    const auto low = world.payment({world.coin(0)}, 10, bob);
    const auto high = world.payment({world.coin(1)}, 1'000, bob);
    const auto middle = world.payment({world.coin(2)}, 100, bob);
    for (const auto& payment : {low, high, middle}) ASSERT_TRUE(world.offer(payment));
    const auto selection = world.pool.select(1'000'000);
    EXPECT_THAT(selection.payments,
                ElementsAre(world.archived(high), world.archived(middle), world.archived(low)));
    EXPECT_EQ(selection.fees, Amount{1'110});
}

TEST(Selection, ChildPaysForItsParent) {
    PoolWorld world;
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 10'000, bob);
    const auto other = world.payment({world.coin(1)}, 1'000, bob);
    for (const auto& payment : {parent, other, child}) ASSERT_TRUE(world.offer(payment));
    const auto room_for_two = 2 * encoded_size(parent) + 1;
    EXPECT_THAT(world.pool.select(room_for_two).payments,
                ElementsAre(world.archived(parent), world.archived(child)));
}

/// The selection is a valid block, and no other payment of the pool would fit into it.
TEST(Selection, FromRandomPoolsIsAValidBlockWithoutRoomForMore) {
    std::size_t selected = 0;
    std::size_t left = 0;
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(30); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        PoolWorld world{{}, 40};
        std::vector<test::Spend> coins;
        for (std::uint32_t i = 0; i < 40; ++i) coins.push_back(world.coin(i));
        for (int step = 0; step < 60 && !coins.empty(); ++step) {
            const auto at = random.below(coins.size());
            const auto spend = coins[at];
            coins.erase(coins.begin() + static_cast<std::ptrdiff_t>(at));
            const auto payment = world.payment({spend}, 1 + random.below(10'000), carol, 2);
            if (!world.offer(payment)) continue;
            coins.push_back(test::coin_of(payment, 0, carol));
        }
        const std::size_t room = 500 + random.below(12'000);
        const auto selection = world.pool.select(room);
        std::size_t bytes = 0;
        std::vector<Transaction> payments;
        for (const auto index : selection.payments) {
            bytes += world.archive.transactions()[index].bytes;
            payments.push_back(world.archive.transactions()[index].transaction);
        }
        ASSERT_LE(bytes, room);
        const auto before = world.pool.size();
        const auto change = world.extend(genesis_index, payments, selection.fees.value);
        ASSERT_EQ(change.confirmed.size(), selection.payments.size());
        ASSERT_EQ(world.pool.size(), before - change.confirmed.size());
        for (const TransactionIndex payment : world.pool.payments()) {
            const bool is_next = world.pool.ancestors(payment).size() == 1;
            ASSERT_TRUE(!is_next || bytes + world.pool.entry(payment)->bytes > room);
        }
        selected += selection.payments.size();
        left += world.pool.size();
    }
    EXPECT_GT(selected, 0U);
    EXPECT_GT(left, 0U);
}

/// Up to 1,000 payments in a row that pay more and do not fit are skipped.
TEST(Selection, TakesSmallPaymentsAfterManyThatDoNotFit) {
    constexpr std::uint32_t too_large = 999;
    PoolWorld world{{}, 2 * too_large + 3};
    std::uint32_t coin = 0;
    const auto offer = [&](std::uint64_t fee, std::uint64_t outputs) {
        const auto payment = world.payment({world.coin(coin++)}, fee, bob, outputs);
        CHECK(world.offer(payment), "the payment is valid");
        return world.archived(payment);
    };
    for (std::uint32_t i = 0; i < too_large; ++i) offer(1'000'000, 20);
    const TransactionIndex first = offer(10'000, 1);
    for (std::uint32_t i = 0; i < too_large; ++i) offer(10'000, 20);
    const TransactionIndex second = offer(1'000, 1);
    const std::size_t small = world.pool.entry(first)->bytes;
    EXPECT_THAT(world.pool.select(2 * small).payments, ElementsAre(first, second));
}

/// The slow, obvious form of `select`, which compares all payments for each choice.
std::vector<TransactionIndex> slow_selection(const Mempool& pool, std::size_t bytes_max) {
    std::vector<TransactionIndex> selected;
    const auto is_selected = [&](TransactionIndex payment) {
        return std::ranges::find(selected, payment) != selected.end();
    };
    while (true) {
        std::vector<TransactionIndex> best;
        FeeRate best_rate;
        for (const TransactionIndex payment : pool.payments()) {
            std::vector<TransactionIndex> package;
            for (const TransactionIndex ancestor : pool.ancestors(payment))
                if (!is_selected(ancestor)) package.push_back(ancestor);
            FeeRate rate;
            for (const TransactionIndex member : package) rate.add(*pool.entry(member));
            const bool may_be_chosen = !is_selected(payment) &&
                                       package.size() <= pool.limits().ancestors_max &&
                                       rate.bytes <= bytes_max;
            if (!may_be_chosen || (!best.empty() && !best_rate.pays_less_than(rate))) continue;
            best = package;
            best_rate = rate;
        }
        if (best.empty()) return selected;
        std::ranges::sort(best, {}, [&](auto member) { return pool.entry(member)->sequence; });
        selected.insert(selected.end(), best.begin(), best.end());
        bytes_max -= best_rate.bytes;
    }
}

/// Payments of random coins, some of which earlier payments created.
std::vector<Transaction> random_payments(const PoolWorld& world, Random& random,
                                         std::vector<test::Spend>& coins, int count) {
    std::vector<Transaction> payments;
    for (int i = 0; i < count; ++i) {
        std::vector<test::Spend> spends;
        for (std::uint64_t left = 1 + random.below(3); left > 0 && !coins.empty(); --left) {
            const auto last = std::min<std::uint64_t>(coins.size(), 8);
            const auto at = coins.end() - 1 - static_cast<std::ptrdiff_t>(random.below(last));
            spends.push_back(*at);
            coins.erase(at);
        }
        if (spends.empty()) break;
        payments.push_back(world.payment(spends, 1 + random.below(10'000), carol, 2));
        for (std::uint32_t output = 0; output < 2; ++output)
            coins.push_back(test::coin_of(payments.back(), output, carol));
    }
    return payments;
}

/// There are also chains that exceed the limits for new payments, as disconnected blocks return.
TEST(Selection, EqualsTheNaiveSelection) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(25); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        PoolWorld world{{.ancestors_max = 1 + random.below(6)}, 40};
        std::vector<test::Spend> coins;
        for (std::uint32_t i = 0; i < 10; ++i) coins.push_back(world.coin(i));
        world.extend(genesis_index, random_payments(world, random, coins, 40), 1);
        for (const Transaction& payment : random_payments(world, random, coins, 10))
            (void)world.offer(payment);
        world.extend(genesis_index, {});
        world.extend(world.last_block, {});
        ASSERT_GE(world.pool.size(), 40U);
        const std::size_t room = random.below(25'000);
        ASSERT_EQ(world.pool.select(room).payments, slow_selection(world.pool, room));
        ASSERT_EQ(world.pool.select(1'000'000).payments.size(), world.pool.size());
    }
}

TEST(BlockTemplate, IsValidOnceItsNonceIsFound) {
    PoolWorld world;
    ASSERT_TRUE(world.offer(world.payment({world.coin(0)}, 700, bob)));
    const Time now = from_unix_seconds(world.archive.parameters().genesis.header.time + 50);
    Block block = make_block_template(world.archive, world.pool, genesis_index, world.miner.key,
                                      world.miner.owner, now);
    test::mine(block.header);
    EXPECT_EQ(block.header.time, unix_seconds(now));
    const auto index = world.archive.add_block(block);
    ASSERT_TRUE(index);
    EXPECT_EQ(world.archive.validate_block(*index), nullptr);
    EXPECT_EQ(world.archive.sums(*index).fees, Amount{700});
    EXPECT_EQ(world.archive.sums(*index).issued, world.archive.parameters().initial_subsidy);
}

/// The coinbase needs an output for the fees, even without a subsidy.
TEST(BlockTemplate, FillsTheBlockWithAndWithoutSubsidy) {
    for (const Amount subsidy : {Amount{}, bezants(10)}) {
        // Sizes around that of five payments.
        for (std::uint32_t bytes_max = 1'160; bytes_max < 1'180; ++bytes_max) {
            PoolWorld world{{}, 6, [&](Parameters& parameters) {
                                parameters.initial_subsidy = subsidy;
                                parameters.block_bytes_max = bytes_max;
                            }};
            for (std::uint32_t i = 0; i < 6; ++i)
                ASSERT_TRUE(world.offer(world.payment({world.coin(i)}, 700, bob)));
            Block block = make_block_template(world.archive, world.pool, genesis_index,
                                              world.miner.key, world.miner.owner, Time{});
            test::mine(block.header);
            const BlockIndex index = *world.archive.add_block(block);
            const Rejection* violation = world.archive.validate_block(index);
            ASSERT_EQ(violation, nullptr) << to_text(*violation);
            EXPECT_EQ(world.archive.sums(index).destroyed, Amount{});
            // The rest is smaller than a payment and the longest encoding of the number of
            // payments.
            EXPECT_GT(encoded_size(block) + 182 + 5, bytes_max);
        }
    }
}

TEST(BlockTemplate, WithAFullTreeHasAPowerOfTwoOfTransactions) {
    PoolWorld world;
    for (std::uint32_t payments = 0; payments < 9; ++payments) {
        const Block block =
            make_block_template(world.archive, world.pool, genesis_index, world.miner.key,
                                world.miner.owner, Time{}, {.shape = TreeShape::full});
        EXPECT_EQ(block.transactions.size(), std::bit_floor(payments + 1));
        EXPECT_EQ(block.transactions.front().outputs.front().amount,
                  Amount{bezants(10).value + 700 * (block.transactions.size() - 1)});
        ASSERT_TRUE(world.offer(world.payment({world.coin(payments)}, 700, bob)));
    }
}

TEST(BlockTemplate, NoLimitOnBytesKeepsALongPaymentOutForEver) {
    PoolWorld world;
    for (std::uint32_t i = 0; i < 4; ++i)
        ASSERT_TRUE(world.offer(world.payment({world.coin(i)}, 700, bob)));
    const auto payments_within = [&](PaymentBytes bytes) {
        const Block block =
            make_block_template(world.archive, world.pool, genesis_index, world.miner.key,
                                world.miner.owner, Time{}, {.bytes = bytes});
        return block.transactions.size() - 1;
    };
    const std::size_t one = world.pool.bytes() / 4;
    EXPECT_EQ(payments_within({.most = 0}), 1U);
    EXPECT_EQ(payments_within({.most = 2 * one + 1}), 2U);
    EXPECT_EQ(payments_within({.enough = 2 * one}), 2U);
    EXPECT_EQ(payments_within({.enough = 2 * one + 1}), 3U);
}

TEST(BlockTemplate, HasNoOutputWithoutSubsidyAndFees) {
    PoolWorld world{{}, 1, [](Parameters& parameters) { parameters.initial_subsidy = {}; }};
    const Block block = make_block_template(world.archive, world.pool, genesis_index,
                                            world.miner.key, world.miner.owner, Time{});
    EXPECT_TRUE(block.transactions.front().outputs.empty());
}

TEST(BlockTemplate, TimeIsAboveTheMedianWhenTheClockIsNot) {
    PoolWorld world;
    Block block = make_block_template(world.archive, world.pool, genesis_index, world.miner.key,
                                      world.miner.owner, from_unix_seconds(0));
    EXPECT_EQ(block.header.time, world.archive.parameters().genesis.header.time + 1);
}

TEST(Selection, MayFillItsRoomToTheByteAndTakesTheOldestOfEquals) {
    PoolWorld world{{}, 4};
    std::vector<TransactionIndex> all;
    for (std::uint32_t i = 0; i < 4; ++i) {
        all.push_back(world.archived(world.payment({world.coin(i)}, 10, bob)));
        ASSERT_TRUE(world.pool.add(all.back(), world.chain.tip()));
    }
    EXPECT_EQ(world.pool.select(world.pool.bytes()).payments, all);
    all.pop_back();
    EXPECT_EQ(world.pool.select(world.pool.bytes() - 1).payments, all);
}

TEST(Selection, EndsAfterAThousandPaymentsInARowThatDoNotFit) {
    test::PoolWorld world{{}, 1'002};
    std::uint32_t coin = 0;
    const auto hold = [&](std::uint64_t per_byte, std::uint64_t outputs) {
        const std::uint64_t fee = per_byte * encoded_size_of_transaction(1, outputs);
        const TransactionIndex payment =
            world.archived(world.payment({world.coin(coin++)}, fee, test::bob, outputs));
        EXPECT_TRUE(world.pool.add(payment, genesis_index));
        return payment;
    };
    for (int i = 0; i < 1'000; ++i) hold(i < 600 ? 100 : 20, 8);
    const std::vector small{hold(50, 1), hold(1, 1)};
    const std::size_t room = 2 * encoded_size_of_transaction(1, 1);
    EXPECT_EQ(world.pool.select(room).payments, small);
    world.pool.remove(small.front());
    EXPECT_TRUE(world.pool.select(room).payments.empty());
    world.pool.remove(world.pool.payments().front());
    EXPECT_EQ(world.pool.select(room).payments, std::vector{small.back()});
}

TEST(Selection, TheLastPaymentOfTheLongestChainPaysForItsAncestors) {
    test::PoolWorld world{{.ancestors_max = 2}, 2};
    const auto parent = world.payment({world.coin(0)}, 0, test::bob);
    const auto child = world.payment({test::coin_of(parent, 0, test::bob)}, 9'000, test::bob);
    const auto other = world.payment({world.coin(1)}, 1'000, test::bob);
    ASSERT_TRUE(world.offer(other) && world.offer(parent) && world.offer(child));
    EXPECT_EQ(world.pool.select(10'000).payments,
              (std::vector{world.archived(parent), world.archived(child), world.archived(other)}));
}

}  // namespace
}  // namespace bezant
