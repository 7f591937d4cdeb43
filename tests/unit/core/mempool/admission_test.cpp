// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <set>

#include "core/base/wide.hpp"
#include "core/ledger/codec.hpp"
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

template <class Kind, class Outcome>
bool refused_as(const Outcome& outcome) {
    return !outcome && std::holds_alternative<Kind>(outcome.error());
}

template <class Outcome>
std::string_view refusal_name(const Outcome& outcome) {
    return outcome ? "admitted" : to_text(outcome.error());
}

TEST(Admission, ValidPaymentIsHeldWithItsFee) {
    PoolWorld world;
    const auto payment = world.payment({world.coin(0)}, 500, bob);
    const auto admission = world.offer(payment);
    ASSERT_TRUE(admission);
    EXPECT_EQ(admission->fee, Amount{500});
    const auto index = world.archived(payment);
    EXPECT_TRUE(world.pool.contains(index));
    EXPECT_EQ(world.pool.fee(index), Amount{500});
    EXPECT_EQ(world.pool.bytes(), encoded_size(payment));
    EXPECT_THAT(world.pool.payments(), ElementsAre(index));
}

TEST(Admission, SamePaymentTwiceIsAlreadyHeld) {
    PoolWorld world;
    const auto payment = world.payment({world.coin(0)}, 1, bob);
    ASSERT_TRUE(world.offer(payment));
    EXPECT_TRUE(refused_as<AlreadyHeld>(world.offer(payment)));
}

TEST(Admission, ConfirmedPaymentIsRefused) {
    PoolWorld world;
    const auto payment = world.payment({world.coin(0)}, 1, bob);
    world.extend(genesis_index, {payment}, 1);
    EXPECT_TRUE(refused_as<AlreadyConfirmed>(world.offer(payment)));
}

TEST(Admission, SecondSpendOfACoinIsAConflictThatNamesTheFirst) {
    PoolWorld world;
    const auto first = world.payment({world.coin(0)}, 1, bob);
    ASSERT_TRUE(world.offer(first));
    const auto second = world.offer(world.payment({world.coin(1), world.coin(0)}, 100'000, carol));
    ASSERT_TRUE(refused_as<Conflict>(second));
    EXPECT_EQ(std::get<Conflict>(second.error()).held, world.archived(first));
    EXPECT_EQ(world.pool.size(), 1U);
}

TEST(Admission, ForgedSecondSpendIsNoConflict) {
    PoolWorld world;
    ASSERT_TRUE(world.offer(world.payment({world.coin(0)}, 1, bob)));
    auto forged = world.payment({world.coin(0)}, 2, carol);
    forged.inputs[0].signature.bytes[0] ^= 1;
    EXPECT_EQ(refusal_name(world.offer(forged)), "bad_signature");
}

TEST(Admission, SpentCoinIsRefusedByItsRule) {
    PoolWorld world;
    world.extend(genesis_index, {world.payment({world.coin(0)}, 1, bob)}, 1);
    EXPECT_EQ(refusal_name(world.offer(world.payment({world.coin(0)}, 2, carol))),
              "coin_already_spent");
}

TEST(Admission, CoinbaseIsRefused) {
    PoolWorld world;
    const auto coinbase = test::make_coinbase(Height{1}, world.miner, {{bezants(1), bob.owner}});
    EXPECT_EQ(refusal_name(world.offer(coinbase)), "unexpected_coinbase");
}

TEST(Admission, ChildOfAHeldPaymentIsAdded) {
    PoolWorld world;
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    ASSERT_TRUE(world.offer(parent));
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 1, carol);
    ASSERT_TRUE(world.offer(child));
    EXPECT_EQ(world.pool
                  .coin(world.archive.transactions()[world.archived(parent)].creates[0],
                        world.chain.tip())
                  .state,
              CoinState::spent);
    EXPECT_EQ(
        world.pool
            .coin(world.archive.transactions()[world.archived(child)].creates[0], world.chain.tip())
            .state,
        CoinState::unspent);
}

TEST(Admission, OrphanIsAddedWithItsParent) {
    PoolWorld world;
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 1, carol);
    const auto grandchild = world.payment({test::coin_of(child, 0, carol)}, 1, bob);
    EXPECT_TRUE(refused_as<MissingParents>(world.offer(grandchild)));
    EXPECT_TRUE(refused_as<MissingParents>(world.offer(child)));
    const auto admission = world.offer(parent);
    ASSERT_TRUE(admission);
    EXPECT_THAT(admission->adopted_orphans,
                ElementsAre(world.archived(child), world.archived(grandchild)));
    EXPECT_EQ(world.pool.size(), 3U);
}

TEST(Admission, OldestOrphanIsDropped) {
    PoolWorld world{{.orphans_max = 1}};
    const auto first_parent = world.payment({world.coin(0)}, 1, bob);
    const auto second_parent = world.payment({world.coin(1)}, 1, bob);
    world.offer(world.payment({test::coin_of(first_parent, 0, bob)}, 1, carol));
    world.offer(world.payment({test::coin_of(second_parent, 0, bob)}, 1, carol));
    EXPECT_THAT(world.offer(first_parent)->adopted_orphans, IsEmpty());
    EXPECT_EQ(world.offer(second_parent)->adopted_orphans.size(), 1U);
}

TEST(Admission, OrphansMustPayTheMinimumFee) {
    PoolWorld world{{.fee_per_kilobyte_min = Amount{1'000}}};
    const auto parent = world.payment({world.coin(0)}, 1'000, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 1, carol);
    EXPECT_TRUE(refused_as<MissingParents>(world.offer(child)));
    HeldFacts held;
    world.pool.hold_facts(held);
    EXPECT_TRUE(held.holds(world.archived(child)));
    EXPECT_THAT(world.offer(parent)->adopted_orphans, IsEmpty());
    EXPECT_FALSE(world.pool.contains(world.archived(child)));
    EXPECT_FALSE(world.pool.is_orphan(world.archived(child)));
}

TEST(Admission, InvalidOrphanIsDropped) {
    PoolWorld world;
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    auto child = world.payment({test::coin_of(parent, 0, bob)}, 1, carol);
    child.inputs[0].signature.bytes[0] ^= 1;
    EXPECT_TRUE(refused_as<MissingParents>(world.offer(child)));
    EXPECT_THAT(world.offer(parent)->adopted_orphans, IsEmpty());
    EXPECT_EQ(world.pool.size(), 1U);
}

/// The payments have 182 and 1,262 bytes, so the required fee is rarely a whole unit, and may
/// exceed 64 bits.
TEST(Admission, FeeFloorIsPerKilobyteRoundedUp) {
    for (const std::uint64_t floor :
         {1UL, 999UL, 1'000UL, 1'001UL, 54'321UL, UINT64_MAX / 182, UINT64_MAX / 2, UINT64_MAX}) {
        constexpr Amount most{10'000'000};
        PoolWorld world{{.fee_per_kilobyte_min = Amount{floor}}, 2};
        for (const std::uint64_t outputs : {1U, 28U}) {
            const auto paying = [&](std::uint64_t fee) {
                std::vector<Output> list(outputs, Output{Amount{1}, bob.owner});
                list.front().amount = Amount{bezants(1).value - fee - (outputs - 1)};
                return test::make_payment(std::array{world.coin(0)}, list,
                                          world.archive.parameters());
            };
            const std::size_t size = encoded_size(paying(0));
            const Wide exact = (Wide{floor} * size + 999) / 1'000;
            const Amount required{static_cast<std::uint64_t>(std::min(exact, Wide{UINT64_MAX}))};
            const auto low = world.offer(paying(std::min(required.value, most.value) - 1));
            ASSERT_TRUE(refused_as<FeeTooLow>(low));
            EXPECT_EQ(std::get<FeeTooLow>(low.error()).required, required) << floor;
            if (required > most) continue;
            EXPECT_EQ(world.pool.consider(world.archived(paying(required.value)), genesis_index),
                      required);
        }
    }
}

TEST(Admission, ChainsOfUnconfirmedPaymentsAreLimited) {
    PoolWorld world{{.ancestors_max = 3}};
    auto last = world.payment({world.coin(0)}, 1, bob);
    ASSERT_TRUE(world.offer(last));
    for (int link = 0; link < 2; ++link) {
        last = world.payment({test::coin_of(last, 0, bob)}, 1, bob);
        ASSERT_TRUE(world.offer(last));
    }
    EXPECT_TRUE(refused_as<TooLongChain>(
        world.offer(world.payment({test::coin_of(last, 0, bob)}, 1, bob))));
}

TEST(Admission, AncestorsOfAllInputsCount) {
    PoolWorld world{{.ancestors_max = 3}};
    std::vector<test::Spend> coins;
    for (std::uint32_t i = 0; i < 3; ++i) {
        const auto parent = world.payment({world.coin(i)}, 1, bob, 2);
        ASSERT_TRUE(world.offer(parent));
        coins.push_back(test::coin_of(parent, 0, bob));
    }
    EXPECT_TRUE(refused_as<TooLongChain>(world.offer(world.payment(coins, 1, bob))));
    coins.pop_back();
    EXPECT_TRUE(world.offer(world.payment(coins, 1, bob)));
}

TEST(Admission, DescendantsOfAnUnconfirmedPaymentAreLimited) {
    PoolWorld world{{.descendants_max = 3}};
    const auto parent = world.payment({world.coin(0)}, 1, bob, 3);
    ASSERT_TRUE(world.offer(parent));
    ASSERT_TRUE(world.offer(world.payment({test::coin_of(parent, 0, bob)}, 1, bob)));
    ASSERT_TRUE(world.offer(world.payment({test::coin_of(parent, 1, bob)}, 1, bob)));
    EXPECT_TRUE(refused_as<TooLongChain>(
        world.offer(world.payment({test::coin_of(parent, 2, bob)}, 1, bob))));
}

TEST(Admission, FullPoolKeepsPaymentsWithHigherFees) {
    PoolWorld world{{.bytes_max = 2'000}};
    std::vector<TransactionIndex> evicted;
    for (std::uint32_t i = 0; i < 30; ++i) {
        const auto admission = world.offer(world.payment({world.coin(i)}, 1'000 + i * 10, bob));
        ASSERT_LE(world.pool.bytes(), 2'000U);
        if (admission)
            evicted.insert(evicted.end(), admission->evicted.begin(), admission->evicted.end());
    }
    EXPECT_FALSE(evicted.empty());
    EXPECT_TRUE(world.pool.contains(world.archived(world.payment({world.coin(29)}, 1'290, bob))));
    EXPECT_TRUE(refused_as<PoolFull>(world.offer(world.payment({world.coin(30)}, 1'000, bob))));
}

TEST(Admission, FullPoolReportsAllEvictedPayments) {
    PoolWorld world{{.bytes_max = 2'000}};
    Random random{4};
    std::set<TransactionIndex> held;
    std::size_t evicted_with_new = 0;
    for (std::uint32_t i = 0; i < 200; ++i) {
        const auto index = world.archived(
            world.payment({world.coin(i)}, 1'000 + 50 * i + random.below(2'000), bob));
        const auto admission = world.pool.add(index, world.chain.tip());
        std::vector<TransactionIndex> gone;
        if (admission) {
            held.insert(index);
            gone = admission->evicted;
        } else {
            gone = std::get<PoolFull>(admission.error()).evicted;
            evicted_with_new += gone.size();
        }
        for (const TransactionIndex payment : gone) held.erase(payment);
        const auto payments = world.pool.payments();
        ASSERT_EQ(held, (std::set<TransactionIndex>{payments.begin(), payments.end()})) << i;
    }
    EXPECT_GT(evicted_with_new, 0U);
}

TEST(Admission, FeeFloorRisesInAFullPoolUntilThereIsRoom) {
    PoolWorld world{{.bytes_max = 2'000, .fee_per_kilobyte_min = Amount{500}}};
    EXPECT_EQ(world.pool.fee_floor(), Amount{500});
    std::vector<Transaction> payments;
    for (std::uint32_t i = 0; i < 11; ++i) {
        payments.push_back(world.payment({world.coin(i)}, 1'820 + i * 182, bob));
        ASSERT_EQ(encoded_size(payments.back()), 182U);
        (void)world.offer(payments.back());
    }
    const Amount floor = world.pool.fee_floor();
    ASSERT_GT(floor, Amount{10'000});
    EXPECT_EQ(floor.value % 1'000, 0U) << "the evicted payments paid whole units for each byte";
    const std::uint64_t fee = floor.value * 182 / 1'000;
    EXPECT_TRUE(refused_as<PoolFull>(world.offer(world.payment({world.coin(20)}, fee, bob))));
    EXPECT_TRUE(world.offer(world.payment({world.coin(21)}, fee + 1, bob)));
    EXPECT_EQ(world.pool.fee_floor(), floor) << "the pool is more than half full";
    world.extend(genesis_index, {payments.begin() + 4, payments.end()}, 7 * 1'820);
    EXPECT_EQ(world.pool.fee_floor(), Amount{500}) << "a block has made room";
    EXPECT_TRUE(world.offer(world.payment({world.coin(22)}, 100, bob)));
}

/// Ten payments of 182 bytes with fees of 2,000 to 2,009, which just fill a pool.
struct FullPool : PoolWorld {
    FullPool() : PoolWorld{{.bytes_max = 1'820}} {
        for (std::uint32_t i = 0; i < 10; ++i) {
            const auto admission = offer(payment({coin(i)}, 2'000 + i, bob));
            CHECK(admission && admission->evicted.empty(), "there is room for ten");
        }
    }
    [[nodiscard]] TransactionIndex first() { return archived(payment({coin(0)}, 2'000, bob)); }
    [[nodiscard]] TransactionIndex second() { return archived(payment({coin(1)}, 2'001, bob)); }
};

TEST(FullPoolTest, EvictsATenthOfThePoolAtOnce) {
    FullPool world;
    EXPECT_EQ(world.pool.bytes(), 1'820U);
    const auto admission = world.offer(world.payment({world.coin(10)}, 5'000, bob));
    ASSERT_TRUE(admission);
    EXPECT_THAT(admission->evicted, ElementsAre(world.first(), world.second()));
    EXPECT_EQ(world.pool.bytes(), 9 * 182U);
}

TEST(FullPoolTest, EvictsTheYoungestOfEqualPayments) {
    PoolWorld world{{.bytes_max = 1'820}};
    for (std::uint32_t i = 0; i < 10; ++i)
        ASSERT_TRUE(world.offer(world.payment({world.coin(i)}, 2'000, bob)));
    const auto refused = world.offer(world.payment({world.coin(10)}, 2'000, bob));
    ASSERT_TRUE(refused_as<PoolFull>(refused));
    EXPECT_TRUE(world.pool.contains(world.archived(world.payment({world.coin(0)}, 2'000, bob))));
    EXPECT_FALSE(world.pool.contains(world.archived(world.payment({world.coin(9)}, 2'000, bob))));
}

/// Parent and child together pay less than any other payment.
TEST(FullPoolTest, EvictsAChildThatPaysLittleWithoutItsParent) {
    FullPool world;
    const auto parent = world.payment({world.coin(10)}, 3'000, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 0, carol);
    EXPECT_TRUE(refused_as<MissingParents>(world.offer(child)));
    const auto admission = world.offer(parent);
    ASSERT_TRUE(admission);
    EXPECT_THAT(admission->evicted,
                ElementsAre(world.archived(child), world.first(), world.second()));
    EXPECT_THAT(admission->adopted_orphans, IsEmpty()) << "the orphan was evicted at once";
    EXPECT_TRUE(world.pool.contains(world.archived(parent)));
}

TEST(FeeRate, FeeForAKilobyteIsAtMostTheLargestAmount) {
    EXPECT_EQ((FeeRate{.fee = 999, .bytes = 1'000}.per_kilobyte()), Amount{999});
    EXPECT_EQ((FeeRate{.fee = 2, .bytes = 3}.per_kilobyte()), Amount{666});
    EXPECT_EQ((FeeRate{.fee = UINT64_MAX, .bytes = 10}.per_kilobyte()), Amount{UINT64_MAX});
}

TEST(Admission, ChildThatPaysWellKeepsItsParentFromEviction) {
    PoolWorld world{{.bytes_max = 2'000}};
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 900'000, carol);
    ASSERT_TRUE(world.offer(parent));
    ASSERT_TRUE(world.offer(child));
    for (std::uint32_t i = 1; i < 30; ++i) {
        (void)world.offer(world.payment({world.coin(i)}, 1'000 + i, bob));
    }
    EXPECT_TRUE(world.pool.contains(world.archived(parent)));
    EXPECT_TRUE(world.pool.contains(world.archived(child)));
}

TEST(Admission, ConsiderDoesNotChangeThePool) {
    PoolWorld world;
    const Transaction parent = world.payment({world.coin(0)}, 1'000, bob);
    const Transaction child = world.payment({coin_of(parent, 0, bob)}, 1'000, bob);
    const auto considered = [&](const Transaction& payment) {
        return world.pool.consider(world.archived(payment), world.chain.tip());
    };
    EXPECT_EQ(considered(parent), Amount{1'000});
    EXPECT_TRUE(std::holds_alternative<MissingParents>(considered(child).error()));
    EXPECT_EQ(world.pool.size(), 0U);
    EXPECT_EQ(world.pool.find(transaction_id(parent)), std::nullopt);
    ASSERT_TRUE(world.offer(parent));
    EXPECT_EQ(world.pool.size(), 1U) << "the child was not kept as an orphan";
    EXPECT_EQ(world.pool.find(transaction_id(parent)), world.archived(parent));
    EXPECT_TRUE(std::holds_alternative<AlreadyHeld>(considered(parent).error()));
    EXPECT_EQ(considered(child), Amount{1'000});
}

TEST(Admission, NoOutputMayBeBelowTheDustLimit) {
    PoolWorld world{{.dust_limit = Amount{264}}, 1};
    const auto paying = [&](std::uint64_t last) {
        const std::vector<Output> outputs{{Amount{264}, bob.owner}, {Amount{last}, bob.owner}};
        return test::make_payment(std::array{world.coin(0)}, outputs, world.archive.parameters());
    };
    EXPECT_TRUE(refused_as<Dust>(world.offer(paying(263))));
    EXPECT_TRUE(world.offer(paying(264)));
}

TEST(Admission, EveryRefusalHasAName) {
    EXPECT_EQ(to_text(Refusal{Dust{}}), "dust");
    EXPECT_EQ(to_text(Refusal{AlreadyHeld{}}), "already_held");
    EXPECT_EQ(to_text(Refusal{AlreadyConfirmed{}}), "already_confirmed");
    EXPECT_EQ(to_text(Refusal{Conflict{}}), "conflict");
    EXPECT_EQ(to_text(Refusal{MissingParents{}}), "missing_parents");
    EXPECT_EQ(to_text(Refusal{FeeTooLow{}}), "fee_too_low");
    EXPECT_EQ(to_text(Refusal{TooLongChain{}}), "too_long_chain");
    EXPECT_EQ(to_text(Refusal{PoolFull{{}}}), "pool_full");
    EXPECT_EQ(to_text(Refusal{Invalid{{Reason::locked, {}, {}, {}, {}}}}), "locked");
}

}  // namespace
}  // namespace bezant
