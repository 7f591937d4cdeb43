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

}  // namespace
}  // namespace bezant
