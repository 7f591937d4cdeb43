// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/coin_choice.hpp"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <algorithm>
#include <numeric>
#include <set>

#include "tests/seeds.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"
#include "wallet/keys/branch_and_bound.hpp"

namespace bezant::keys {
namespace {

constexpr std::size_t block_bytes_max = 100'000;

SpentCoin coin_worth(std::uint32_t index, std::uint64_t amount) {
    SpentCoin coin;
    coin.coin.index = index;
    coin.output.amount = Amount{amount};
    return coin;
}

CoinsByAmount coins_worth(const std::vector<std::uint64_t>& amounts) {
    CoinsByAmount coins;
    for (std::uint32_t i = 0; i < amounts.size(); ++i) coins.insert(coin_worth(i, amounts[i]));
    return coins;
}

ChoiceOrder pay(std::uint64_t amount, std::uint64_t units_per_byte) {
    return {.amount = Amount{amount},
            .output_count = 1,
            .units_per_byte = units_per_byte,
            .transaction_bytes_max = block_bytes_max};
}

Result<CoinChoice, ChoiceError> chosen(const std::vector<std::uint64_t>& amounts,
                                       const ChoiceOrder& order, std::uint64_t seed = 1) {
    Random random{seed};
    return choose_coins(coins_worth(amounts), order, random);
}

std::uint64_t fee_of_rate(const CoinChoice& choice, const ChoiceOrder& order) {
    const std::size_t outputs = order.output_count + (choice.change == Amount{} ? 0 : 1);
    return order.units_per_byte * encoded_size_of_transaction(choice.coins.size(), outputs);
}

// Checks what must hold for every choice, no matter how it was found.
void expect_valid(const CoinChoice& choice, const ChoiceOrder& order) {
    std::set<OutPoint> different;
    for (const SpentCoin& coin : choice.coins) {
        different.insert(coin.coin);
        RC_ASSERT(coin.output.amount.value > input_bytes * order.units_per_byte);
    }
    RC_ASSERT(different.size() == choice.coins.size());
    RC_ASSERT(choice.sum().value == choice.paid.value + choice.fee.value + choice.change.value);
    if (order.meaning == AmountMeaning::paid) RC_ASSERT(choice.paid == order.amount);
    if (order.meaning == AmountMeaning::spent)
        RC_ASSERT(choice.paid.value == order.amount.value - fee_of_rate(choice, order));
    const std::uint64_t fee = fee_of_rate(choice, order);
    if (choice.change == Amount{}) {
        RC_ASSERT(choice.fee.value >= fee);
        RC_ASSERT(choice.fee.value - fee <= cost_of_change(order.units_per_byte).value);
    } else {
        RC_ASSERT(choice.fee.value == fee);
        RC_ASSERT(choice.change >= dust_limit(order.units_per_byte));
    }
}

/// The result of trying all sets of coins without change: whether any is worth enough, and the
/// smallest excess.
struct BruteForce {
    bool sufficient = false;
    std::uint64_t least_excess = UINT64_MAX;
};

BruteForce try_all(const std::vector<std::uint64_t>& amounts, const ChoiceOrder& order) {
    BruteForce result;
    for (std::uint32_t set = 1; set < 1U << amounts.size(); ++set) {
        std::uint64_t sum = 0;
        std::size_t count = 0;
        bool worthwhile = true;
        for (std::size_t i = 0; i < amounts.size(); ++i) {
            if ((set >> i & 1U) == 0) continue;
            sum += amounts[i];
            ++count;
            worthwhile &= amounts[i] > input_bytes * order.units_per_byte;
        }
        const std::uint64_t price =
            order.amount.value +
            order.units_per_byte * encoded_size_of_transaction(count, order.output_count);
        if (sum < price) continue;
        result.sufficient = true;
        if (worthwhile) result.least_excess = std::min(result.least_excess, sum - price);
    }
    return result;
}

std::vector<std::uint64_t> random_amounts(Random& random, std::size_t count_max) {
    std::vector<std::uint64_t> amounts(random.below(count_max + 1));
    const std::uint64_t scale = std::uint64_t{1} << random.below(20);
    for (std::uint64_t& amount : amounts) amount = 1 + random.below(scale);
    return amounts;
}

TEST(CoinChoice, EqualsTheBestOfAllSets) {
    std::size_t exact = 0;
    std::size_t with_change = 0;
    std::size_t refused = 0;
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(3'000); ++seed) {
        Random random{seed};
        const auto amounts = random_amounts(random, 10);
        const std::uint64_t all = std::reduce(amounts.begin(), amounts.end());
        const ChoiceOrder order = pay(1 + random.below(all + 10), random.below(4));
        const BruteForce best = try_all(amounts, order);
        const auto choice = chosen(amounts, order, seed);
        ASSERT_EQ(choice.has_value(), best.sufficient) << seed;
        if (!choice) {
            ASSERT_EQ(error_of(choice), ChoiceError::insufficient_funds);
            ++refused;
            continue;
        }
        ASSERT_NO_THROW(expect_valid(*choice, order)) << seed;
        const std::uint64_t window = cost_of_change(order.units_per_byte).value;
        ASSERT_EQ(choice->change == Amount{}, best.least_excess <= window) << seed;
        if (choice->change == Amount{}) {
            ASSERT_EQ(choice->fee.value - fee_of_rate(*choice, order), best.least_excess) << seed;
            ++exact;
        } else {
            ++with_change;
        }
    }
    EXPECT_GT(exact, 20U);
    EXPECT_GT(with_change, 20U);
    EXPECT_GT(refused, 20U);
}

TEST(CoinChoice, IsValidWithManyCoins) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(200); ++seed) {
        Random random{seed};
        const auto amounts = random_amounts(random, 600);
        const std::uint64_t all = std::reduce(amounts.begin(), amounts.end());
        const ChoiceOrder order = pay(1 + random.below(all + 1), random.below(3));
        const auto choice = chosen(amounts, order, seed);
        if (!choice) continue;
        std::size_t worth_their_fee = 0;
        for (const auto amount : amounts)
            worth_their_fee += amount > input_bytes * order.units_per_byte ? 1 : 0;
        ASSERT_LE(choice->coins.size(), worth_their_fee);
        ASSERT_NO_THROW(expect_valid(*choice, order)) << seed;
    }
}

TEST(CoinChoice, DoesNotDependOnTheOrderOfTheCandidates) {
    Random random{5};
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(200); ++seed) {
        const auto candidates = coins_worth(random_amounts(random, 30));
        std::vector<SpentCoin> shuffled{candidates.begin(), candidates.end()};
        random.shuffle(shuffled);
        CoinsByAmount others;
        for (const SpentCoin& coin : shuffled) others.insert(coin);
        const ChoiceOrder order = pay(1 + random.below(1000), random.below(3));
        Random one{seed};
        Random two{seed};
        const auto left = choose_coins(candidates, order, one);
        const auto right = choose_coins(others, order, two);
        ASSERT_EQ(left.has_value(), right.has_value());
        if (!left) continue;
        ASSERT_EQ(left->fee, right->fee);
        ASSERT_TRUE(
            std::ranges::equal(left->coins, right->coins, {}, &SpentCoin::coin, &SpentCoin::coin));
    }
}

TEST(CoinChoice, AnotherSeedDrawsOtherCoins) {
    const std::vector<std::uint64_t> amounts(40, 1000);
    std::set<std::uint32_t> first;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        first.insert(chosen(amounts, pay(1500, 1), seed)->coins.front().coin.index);
    }
    EXPECT_GT(first.size(), 5U);
}

TEST(CoinChoice, AnExactMatchPaysNoChange) {
    const auto choice = chosen({5, 7, 11, 100}, pay(18, 0)).value();
    EXPECT_EQ(choice.change, Amount{});
    EXPECT_EQ(choice.fee, Amount{});
    EXPECT_EQ(choice.coins.size(), 2U);
}

TEST(CoinChoice, ChangeThatIsDustGoesToTheMiner) {
    EXPECT_EQ(dust_limit(0), Amount{1});
    EXPECT_EQ(dust_limit(2), Amount{264});
    EXPECT_EQ(cost_of_change(2), Amount{344});
    // 182 bytes with one input and one output, 222 with change.
    const auto no_change = chosen({10'000}, pay(10'000 - 222 - 131, 1)).value();
    EXPECT_EQ(no_change.change, Amount{});
    EXPECT_EQ(no_change.fee, Amount{222 + 131});
    const auto change = chosen({10'000}, pay(10'000 - 222 - 173, 1)).value();
    EXPECT_EQ(change.change, Amount{173});
    EXPECT_EQ(change.fee, Amount{222});
}

TEST(CoinChoice, CoinsNotWorthTheirFeeAreNotSpent) {
    EXPECT_EQ(error_of(chosen({132, 132, 132, 400}, pay(300, 1))), ChoiceError::insufficient_funds);
    EXPECT_EQ(chosen({132, 132, 132, 482}, pay(300, 1))->coins.size(), 1U);
}

TEST(CoinChoice, ATransactionThatWouldBeTooLongIsRefused) {
    ChoiceOrder order = pay(9'000, 0);
    const std::vector<std::uint64_t> amounts(20, 1'000);
    order.transaction_bytes_max = encoded_size_of_transaction(9, 1);
    EXPECT_EQ(chosen(amounts, order)->coins.size(), 9U);
    order.transaction_bytes_max -= 1;
    EXPECT_EQ(error_of(chosen(amounts, order)), ChoiceError::too_many_coins);
    // There is room for the coins but not for change. The change is more than dust, so it must not
    // go to the miner.
    order = pay(8'500, 0);
    order.transaction_bytes_max = encoded_size_of_transaction(9, 1);
    EXPECT_EQ(error_of(chosen(amounts, order)), ChoiceError::too_many_coins);
}

// A random choice of small coins would be too long, but one large coin is enough.
TEST(CoinChoice, TheLargestAreSpentIfARandomChoiceWouldBeTooLong) {
    std::vector<std::uint64_t> amounts(500, 1'000);
    amounts.push_back(1'000'000);
    ChoiceOrder order = pay(400'000, 1);
    order.transaction_bytes_max = encoded_size_of_transaction(2, 2);
    for (std::uint64_t seed = 0; seed < 10; ++seed) {
        EXPECT_EQ(chosen(amounts, order, seed)->coins.back().output.amount, Amount{1'000'000});
    }
}

// This needs more inputs than the search considers, and leaves nothing for change.
TEST(CoinChoice, AllCoinsAreSpentIfAllAreNeeded) {
    const std::vector<std::uint64_t> amounts(300, 1'000);
    const std::uint64_t all = 300'000 - encoded_size_of_transaction(300, 1);
    EXPECT_EQ(chosen(amounts, pay(all, 1))->coins.size(), 300U);
    EXPECT_EQ(chosen(amounts, pay(all - 171, 1))->change, Amount{});
    EXPECT_EQ(chosen(amounts, pay(all - 172, 1))->change, Amount{132});
    EXPECT_EQ(error_of(chosen(amounts, pay(all + 1, 1))), ChoiceError::insufficient_funds);
}

TEST(CoinChoice, OrdersOutOfRangeAreRefused) {
    const std::vector<std::uint64_t> amounts{1'000};
    EXPECT_EQ(error_of(chosen(amounts, pay(0, 1))), ChoiceError::out_of_range);
    EXPECT_EQ(error_of(chosen(amounts, pay(UINT64_MAX, 1))), ChoiceError::out_of_range);
    EXPECT_EQ(error_of(chosen(amounts, pay(1, units_per_byte_max + 1))), ChoiceError::out_of_range);
    EXPECT_EQ(error_of(chosen(amounts, pay(1, units_per_byte_max))),
              ChoiceError::insufficient_funds);
    ChoiceOrder order = pay(1, 0);
    order.output_count = 10'000;
    EXPECT_EQ(error_of(chosen(amounts, order)), ChoiceError::out_of_range);
    EXPECT_EQ(chosen({UINT64_MAX}, pay(UINT64_MAX, 0))->change, Amount{});
}

TEST(CoinChoice, EachErrorHasASentence) {
    for (const ChoiceError error :
         {ChoiceError::out_of_range, ChoiceError::insufficient_funds, ChoiceError::too_many_coins,
          ChoiceError::fee_above_amount, ChoiceError::fee_too_high}) {
        EXPECT_FALSE(to_text(error).empty());
    }
}

TEST(CoinChoice, TheFeeCanBeTakenFromTheAmount) {
    std::size_t chosen_count = 0;
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(1'000); ++seed) {
        Random random{seed};
        const auto amounts = random_amounts(random, 30);
        const std::uint64_t all = std::reduce(amounts.begin(), amounts.end());
        ChoiceOrder order = pay(1 + random.below(all + 1), random.below(4));
        order.meaning = AmountMeaning::spent;
        const auto choice = chosen(amounts, order, seed);
        if (!choice) continue;
        ++chosen_count;
        ASSERT_NO_THROW(expect_valid(*choice, order)) << seed;
    }
    EXPECT_GT(chosen_count, 20U);
    ChoiceOrder order = pay(182, 1);
    order.meaning = AmountMeaning::spent;
    EXPECT_EQ(error_of(chosen({1'000}, order)), ChoiceError::fee_above_amount);
    order.amount = Amount{183};
    EXPECT_EQ(error_of(chosen({1'000}, order)), ChoiceError::fee_above_amount) << "with change";
    EXPECT_EQ(chosen({183}, order)->paid, Amount{1});
}

// payable_max() can be paid, and nothing above it. An order for all coins pays the same amount.
TEST(CoinChoice, AllIsTheMostThatCanBePaid) {
    std::size_t paid = 0;
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(1'000); ++seed) {
        Random random{seed};
        const auto amounts = random_amounts(random, 30);
        ChoiceOrder order = pay(0, random.below(4));
        order.transaction_bytes_max = encoded_size_of_transaction(1 + random.below(30), 1);
        const Amount most = payable_max(coins_worth(amounts), order);
        order.amount = Amount{most.value + 1};
        ASSERT_FALSE(chosen(amounts, order, seed)) << seed;
        order.meaning = AmountMeaning::all;
        const auto all = chosen(amounts, order, seed);
        if (most == Amount{}) continue;
        order.meaning = AmountMeaning::paid;
        order.amount = most;
        ASSERT_TRUE(chosen(amounts, order, seed)) << seed;
        ++paid;
        if (!all) {
            ASSERT_EQ(error_of(all), ChoiceError::too_many_coins) << seed;
            continue;
        }
        ASSERT_EQ(all->paid, most) << seed;
        ASSERT_EQ(all->change, Amount{}) << seed;
    }
    EXPECT_GT(paid, 20U);
}

TEST(CoinChoice, AFeeAboveItsMaximumIsRefused) {
    ChoiceOrder order = pay(bezants(1).value, 4'000'000);
    const std::vector<std::uint64_t> amounts{bezants(50).value};
    EXPECT_EQ(error_of(chosen(amounts, order)), ChoiceError::fee_too_high);
    order.fee_max = bezants(10);
    EXPECT_EQ(chosen(amounts, order)->fee, Amount{4'000'000 * 222});
    order.fee_max = Amount{4'000'000 * 222 - 1};
    EXPECT_EQ(error_of(chosen(amounts, order)), ChoiceError::fee_too_high);
}

// A random choice of small coins would cost too much, but one large coin does not.
TEST(CoinChoice, TheLargestAreSpentIfARandomChoiceWouldCostTooMuch) {
    std::vector<std::uint64_t> amounts(500, 1'000);
    amounts.push_back(1'000'000);
    ChoiceOrder order = pay(400'000, 1);
    order.fee_max = Amount{encoded_size_of_transaction(1, 2)};
    for (std::uint64_t seed = 0; seed < 10; ++seed)
        EXPECT_EQ(chosen(amounts, order, seed)->coins.size(), 1U);
}

TEST(BranchAndBound, ObeysItsMaximumCount) {
    const std::vector<std::uint64_t> values{4, 3, 3, 3};
    EXPECT_EQ(least_sum_within(values, {9, 9, 3}), (std::vector<std::size_t>{1, 2, 3}));
    EXPECT_FALSE(least_sum_within(values, {9, 9, 2}));
    EXPECT_EQ(least_sum_within(values, {8, 10, 3}), (std::vector<std::size_t>{1, 2, 3}));
    EXPECT_FALSE(least_sum_within({}, {1, 5, 3}));
}

// The only solution is four tens and all nines. The search tries all choices with more tens before
// it. If it tried equal values again, there would be several hundred thousand.
TEST(BranchAndBound, DoesNotTryEqualValuesTwice) {
    std::vector<std::uint64_t> values(24, 10);
    values.insert(values.end(), 9, 9);
    const auto positions = least_sum_within(values, {121, 121, 252});
    ASSERT_TRUE(positions);
    EXPECT_EQ(positions->size(), 13U);
}

TEST(CoinChoice, CrumbsNeitherLengthenAPaymentNorKeepAllFromBeingPaid) {
    std::vector<std::uint64_t> amounts(2'000, 60'000);
    amounts.push_back(500'000'000);
    EXPECT_EQ(chosen(amounts, pay(20'000'000, 2)).value().coins.size(), 1U);
    ChoiceOrder all = pay(0, 2);
    all.meaning = AmountMeaning::all;
    EXPECT_EQ(chosen(amounts, all).value().paid, payable_max(coins_worth(amounts), all));
    std::ranges::fill(amounts, crumb_limit.value);
    EXPECT_EQ(chosen(amounts, all).error(), ChoiceError::too_many_coins);
}

TEST(BranchAndBound, KeepsTheFirstOfEqualSums) {
    const std::vector<std::uint64_t> values{10, 8, 6, 4};
    EXPECT_EQ(least_sum_within(values, {13, 14, 4}), (std::vector<std::size_t>{0, 3}));
}

// No set with the largest value has the sum, and there are 2^30 such sets.
TEST(BranchAndBound, TurnsBackWhenTheRestCannotReachTheWindow) {
    std::vector<std::uint64_t> values{1'500};
    for (std::uint64_t value = 1'030; value > 1'000; --value) values.push_back(value);
    const std::uint64_t rest = std::accumulate(values.begin() + 1, values.end(), std::uint64_t{0});
    EXPECT_EQ(least_sum_within(values, {rest, rest, 31}).value().size(), 30U);
}

}  // namespace
}  // namespace bezant::keys
