// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/coins_by_amount.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "core/base/random.hpp"
#include "tests/seeds.hpp"

namespace bezant::keys {
namespace {

/// The plain twin: a list that is sorted again after each change.
class NaiveCoins {
public:
    bool insert(const SpentCoin& coin) {
        if (contains(coin.coin)) return false;
        coins_.push_back(coin);
        std::ranges::sort(coins_, [](const SpentCoin& left, const SpentCoin& right) {
            return std::pair{right.output.amount, left.coin} <
                   std::pair{left.output.amount, right.coin};
        });
        return true;
    }
    bool erase(const OutPoint& coin) {
        return std::erase_if(coins_, [&](const SpentCoin& each) { return each.coin == coin; }) != 0;
    }
    [[nodiscard]] bool contains(const OutPoint& coin) const {
        return std::ranges::find(coins_, coin, &SpentCoin::coin) != coins_.end();
    }
    [[nodiscard]] std::size_t count_above(Amount amount) const {
        const auto is_above = [&](const SpentCoin& coin) { return coin.output.amount > amount; };
        return static_cast<std::size_t>(std::ranges::count_if(coins_, is_above));
    }
    [[nodiscard]] const std::vector<SpentCoin>& list() const { return coins_; }

private:
    std::vector<SpentCoin> coins_;
};

void expect_same(const CoinsByAmount& coins, const NaiveCoins& naive) {
    ASSERT_EQ(coins.size(), naive.list().size());
    ASSERT_TRUE(std::ranges::equal(coins, naive.list(), {}, &SpentCoin::coin, &SpentCoin::coin));
    Amount sum;
    for (std::size_t position = 0; position < naive.list().size(); ++position) {
        EXPECT_EQ(coins[position].coin, naive.list()[position].coin);
        sum.value += naive.list()[position].output.amount.value;
    }
    EXPECT_EQ(coins.sum(), sum);
}

TEST(CoinsByAmount, EqualASortedList) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(50); ++seed) {
        Random random{seed};
        CoinsByAmount coins;
        NaiveCoins naive;
        for (int step = 0; step < 100; ++step) {
            SpentCoin coin;
            coin.coin.index = static_cast<std::uint32_t>(random.below(20));
            coin.output.amount = Amount{random.below(10)};
            if (random.chance(2, 3)) {
                ASSERT_EQ(coins.insert(coin), naive.insert(coin));
            } else {
                ASSERT_EQ(coins.erase(coin.coin), naive.erase(coin.coin));
            }
            ASSERT_EQ(coins.contains(coin.coin), naive.contains(coin.coin));
            ASSERT_EQ(coins.count_above(coin.output.amount), naive.count_above(coin.output.amount));
            ASSERT_NO_FATAL_FAILURE(expect_same(coins, naive));
        }
        coins.clear();
        ASSERT_NO_FATAL_FAILURE(expect_same(coins, {}));
    }
}

}  // namespace
}  // namespace bezant::keys
