// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include "core/chain/parent_violations.hpp"
#include "core/ledger/codec.hpp"
#include "tests/unit/core/mempool/people.hpp"

namespace bezant {
namespace {

using test::bob;

/// A pool with room for ten payments, which has evicted two of eleven.
class Removal : public testing::Test {
protected:
    Removal() {
        for (std::uint32_t i = 0; i < 11; ++i) offer(i, 100 + i);
    }
    static std::size_t payment_bytes() { return encoded_size_of_transaction(1, 1); }
    bool offer(std::uint32_t coin, std::uint64_t fee) {
        return world.offer(world.payment({world.coin(coin)}, fee, bob)).has_value();
    }
    void remove_down_to(std::size_t count) {
        while (world.pool.size() > count) world.pool.remove(world.pool.payments().front());
    }

    test::PoolWorld world{{.bytes_max = 10 * payment_bytes()}, 12};
};

TEST_F(Removal, LowersTheFeeFloorOnceLessThanHalfOfThePoolIsUsed) {
    remove_down_to(5);
    EXPECT_GT(world.pool.fee_floor(), Amount{});
    EXPECT_FALSE(offer(11, 1));
    remove_down_to(4);
    EXPECT_EQ(world.pool.fee_floor(), Amount{});
}

TEST_F(Removal, OfAPaymentThatIsNotHeldChangesNothing) {
    const TransactionIndex other = world.archived(world.payment({world.coin(11)}, 1, bob));
    EXPECT_TRUE(world.pool.remove(other).empty());
    EXPECT_EQ(world.pool.fee(other), std::nullopt);
}

TEST(Refusal, TheFullTextOfABrokenRuleSaysHow) {
    const Rejection rejection = unknown_parent({});
    EXPECT_EQ(full_text(Invalid{rejection}), to_text(rejection));
    EXPECT_EQ(full_text(TooLongChain{}), to_text(Refusal{TooLongChain{}}));
}

TEST(Admission, APaymentWithoutOutputsIsInvalid) {
    test::PoolWorld world{{}, 1};
    const auto empty =
        test::make_payment(std::array{world.coin(0)}, {}, world.archive.parameters());
    EXPECT_TRUE(std::holds_alternative<Invalid>(world.offer(empty).error()));
}

TEST_F(Removal, OfALargePaymentLowersTheFeeFloorWithTheNextAdmission) {
    remove_down_to(1);
    EXPECT_FALSE(world.offer(world.payment({world.coin(11)}, 100, bob, 50)));
    ASSERT_EQ(world.pool.size(), 1U);
    EXPECT_TRUE(offer(11, 1'000));
    EXPECT_EQ(world.pool.fee_floor(), Amount{});
}

TEST(Admission, AChildThatIsEvictedWithItsParentIsReportedOnce) {
    test::PoolWorld world{{.bytes_max = 30 * encoded_size_of_transaction(1, 1)}, 30};
    const auto parent = world.payment({world.coin(0)}, 1, bob);
    ASSERT_TRUE(world.offer(parent));
    ASSERT_TRUE(world.offer(world.payment({test::coin_of(parent, 0, bob)}, 2, bob)));
    for (std::uint32_t i = 1; i < 29; ++i)
        ASSERT_TRUE(world.offer(world.payment({world.coin(i)}, 100 + i, bob)));
    EXPECT_EQ(world.offer(world.payment({world.coin(29)}, 999, bob)).value().evicted.size(), 4U);
    EXPECT_EQ(world.pool.size(), 27U);
}

TEST(Admission, TheLargestRequiredFeeThatFitsIsExact) {
    const std::uint64_t bytes = encoded_size_of_transaction(1, 28);
    const std::uint64_t per_byte = UINT64_MAX / bytes;
    test::PoolWorld world{{.fee_per_kilobyte_min = Amount{per_byte * 1'000}}, 1};
    const Refusal refusal = world.offer(world.payment({world.coin(0)}, 1, bob, 28)).error();
    EXPECT_EQ(std::get<FeeTooLow>(refusal).required, Amount{per_byte * bytes});
}

TEST(Follow, AnOrphanThatIsConfirmedWithItsParentIsNotReportedAsRefused) {
    test::PoolWorld world{{}, 1};
    const auto parent = world.payment({world.coin(0)}, 0, bob);
    const auto child = world.payment({test::coin_of(parent, 0, bob)}, 0, bob);
    ASSERT_FALSE(world.offer(child));
    EXPECT_TRUE(world.extend(genesis_index, {parent, child}).refused_orphans.empty());
    EXPECT_FALSE(world.pool.is_orphan(world.archived(child)));
}

TEST(Follow, APaymentThatStaysThroughAReorganisationIsCountedOnce) {
    test::PoolWorld world{{}, 1};
    ASSERT_TRUE(world.offer(world.payment({world.coin(0)}, 1, bob)));
    world.extend(genesis_index, {});
    world.extend(genesis_index, {});
    world.extend(world.last_block, {});
    EXPECT_EQ(world.pool.bytes(), encoded_size_of_transaction(1, 1));
}

}  // namespace
}  // namespace bezant
