// SPDX-License-Identifier: Apache-2.0
// The payer can sign a payment again at any time. A pool must take the copy with other signatures
// for the same payment.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/pool_world.hpp"
#include "tests/support/second_signature.hpp"
#include "tests/unit/core/mempool/people.hpp"

namespace bezant {
namespace {

using test::bob;
using test::carol;
using test::PoolWorld;
using testing::ElementsAre;
using testing::IsEmpty;

/// A pool with one of the two copies, whichever the archive knew first, and a child of it.
class SignedAnew : public testing::TestWithParam<bool> {
protected:
    SignedAnew() {
        world.archived(GetParam() ? held : copy);
        CHECK(world.offer(held) && world.offer(child), "both payments are valid");
    }

    /// Checks that the held copy was removed, and its child stays.
    void expect_child_alone() {
        const TransactionFact& fact = world.archive.transactions()[world.archived(held)];
        EXPECT_FALSE(world.pool.creates(fact.creates.front()));
        EXPECT_EQ(world.pool.spender(fact.spends.front()), std::nullopt);
        EXPECT_THAT(world.pool.payments(), ElementsAre(world.archived(child)));
        EXPECT_THAT(world.pool.ancestors(world.archived(child)),
                    ElementsAre(world.archived(child)));
    }

    PoolWorld world;
    Transaction held = world.payment({world.coin(0)}, 500, bob);
    Transaction copy = test::signed_anew(held, world.coin(0), "owner", world.archive.parameters());
    Transaction child = world.payment({test::coin_of(held, 0, bob)}, 700, carol);
};
INSTANTIATE_TEST_SUITE_P(WhicheverIsKnownFirst, SignedAnew, testing::Bool());

TEST_P(SignedAnew, IsNoDoubleSpend) {
    ASSERT_NE(world.archived(copy), world.archived(held));
    const auto offered = world.offer(copy);
    ASSERT_FALSE(offered);
    EXPECT_EQ(to_text(offered.error()), "already_held");
    EXPECT_EQ(world.pool.find(transaction_id(copy)), world.archived(held));
    EXPECT_THAT(world.pool.ancestors(world.archived(child)),
                ElementsAre(world.archived(child), world.archived(held)));
}

TEST_P(SignedAnew, ConfirmsTheOneThatIsHeld) {
    const PoolChange change = world.extend(genesis_index, {copy}, 500);
    EXPECT_THAT(change.confirmed, ElementsAre(world.archived(held)));
    EXPECT_THAT(change.dropped, IsEmpty());
    expect_child_alone();
    for (const Transaction& either : {held, copy})
        EXPECT_EQ(to_text(world.offer(either).error()), "already_confirmed");
}

TEST_P(SignedAnew, ConfirmsTheOneThatIsHeldWhenItsBranchWins) {
    world.extend(genesis_index, {});
    world.extend(genesis_index, {copy}, 500);
    const PoolChange change = world.extend(world.last_block, {});
    EXPECT_THAT(change.confirmed, ElementsAre(world.archived(held)));
    EXPECT_THAT(change.dropped, IsEmpty());
    expect_child_alone();
}

TEST_P(SignedAnew, ReturnsFromAnAbandonedBlockOnce) {
    world.extend(genesis_index, {copy}, 500);
    world.extend(genesis_index, {});
    const PoolChange change = world.extend(world.last_block, {});
    EXPECT_THAT(change.returned, ElementsAre(world.archived(copy)));
    EXPECT_THAT(change.dropped, IsEmpty());
    EXPECT_THAT(world.pool.payments(), ElementsAre(world.archived(copy), world.archived(child)));
    EXPECT_EQ(to_text(world.offer(held).error()), "already_held");
    world.extend(world.last_block, {held, child}, 1'200);
    EXPECT_EQ(world.pool.size(), 0U);
}

}  // namespace
}  // namespace bezant
