// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tables/coin_table.hpp"

#include <gtest/gtest.h>

namespace bezant {
namespace {

class CoinTableTest : public testing::Test {
protected:
    const OutPoint outpoint{.transaction = {}, .index = 1};
    Output output{Amount{5}, {}};
    CoinTable table{1};
    const CoinIndex coin = table.name(outpoint);
};

TEST_F(CoinTableTest, NamesACoinOnceAndGivesAForgottenIndexToAnother) {
    EXPECT_EQ(table.name(outpoint), coin);
    table.forget(coin);
    EXPECT_FALSE(table.is_in_use(coin));
    EXPECT_EQ(table.find(outpoint), std::nullopt);
    EXPECT_EQ(table.name({.transaction = {}, .index = 2}), coin);
}

TEST_F(CoinTableTest, LosesOnlyTheTransactionThatIsForgotten) {
    const TransactionIndex creator{3};
    const TransactionIndex spender{4};
    table.describe(coin, output, creator, false);
    table.add_spending_transaction(coin, spender);
    table.lose_transaction(coin, spender);
    EXPECT_EQ(table.spending_transaction(coin), no_transaction);
    EXPECT_EQ(table.transaction(coin), creator);
    table.lose_transaction(coin, creator);
    output = {};
    EXPECT_EQ(table.transaction(coin), no_transaction);
    EXPECT_EQ(table.output(coin)->amount, Amount{5});
}

}  // namespace
}  // namespace bezant
