// SPDX-License-Identifier: Apache-2.0
// A pool reads no coins for a payment that another pool has checked on the same tip. It must give
// the same answers.
#include <gtest/gtest.h>

#include "tests/support/pool_world.hpp"
#include "tests/unit/core/mempool/people.hpp"

namespace bezant {
namespace {

class CheckedBefore : public testing::Test {
protected:
    TransactionIndex checked(const Transaction& payment) {
        const TransactionIndex index = world.archived(payment);
        for (int other = 0; other < 2; ++other) EXPECT_EQ(answer_with({}, index), "accepted");
        EXPECT_EQ(world.archive.transactions()[index].confirmable_on, world.chain.tip());
        return index;
    }
    std::string answer(Mempool& pool, TransactionIndex payment) {
        const auto admission = pool.add(payment, world.chain.tip());
        return admission ? "accepted" : std::string{to_text(admission.error())};
    }
    std::string answer_with(MempoolLimits limits, TransactionIndex payment) {
        Mempool pool{world.archive, limits};
        return answer(pool, payment);
    }

    test::PoolWorld world;
    const TransactionIndex first = checked(world.payment({world.coin(0)}, 500, test::bob));
    const TransactionIndex rival = checked(world.payment({world.coin(0)}, 500, test::carol));
};

TEST_F(CheckedBefore, IsADoubleSpendWhicheverCameFirst) {
    for (const auto& [held, offered] : {std::pair{first, rival}, {rival, first}}) {
        Mempool pool{world.archive, {}};
        EXPECT_EQ(answer(pool, held), "accepted");
        EXPECT_EQ(answer(pool, held), "already_held");
        EXPECT_EQ(answer(pool, offered), to_text(Refusal{Conflict{}}));
    }
}

TEST_F(CheckedBefore, MustObeyTheLimitsOfEachPool) {
    EXPECT_EQ(answer_with({.fee_per_kilobyte_min = Amount{1'000'000}}, first),
              to_text(Refusal{FeeTooLow{}}));
    EXPECT_EQ(answer_with({.ancestors_max = 0}, first), to_text(Refusal{TooLongChain{}}));
}

}  // namespace
}  // namespace bezant
