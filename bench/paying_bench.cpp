// SPDX-License-Identifier: Apache-2.0
// Measures how long it takes to choose the coins of a payment when a wallet has more and more
// coins: from coins that are kept in order, and from coins that are sorted for each payment. The
// time of the first must not grow.
#include <benchmark/benchmark.h>

#include <vector>

#include "core/base/check.hpp"
#include "core/base/random.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant::keys {
namespace {

std::vector<SpentCoin> random_coins(std::int64_t count) {
    Random random{1};
    std::vector<SpentCoin> coins(static_cast<std::size_t>(count));
    for (SpentCoin& coin : coins) {
        coin.coin.index = static_cast<std::uint32_t>(&coin - coins.data());
        coin.output.amount = Amount{1 + random.below(bezants(1).value)};
    }
    return coins;
}

CoinsByAmount in_order(const std::vector<SpentCoin>& coins) {
    CoinsByAmount ordered;
    for (const SpentCoin& coin : coins) ordered.insert(coin);
    return ordered;
}

ChoiceOrder order_of(Amount amount) {
    return {.amount = amount, .units_per_byte = 2, .transaction_bytes_max = 100'000};
}

/// The amounts are a tenth of the largest coin, and ten times that coin.
void choose_among_kept_coins(benchmark::State& state) {
    const CoinsByAmount coins = in_order(random_coins(state.range(0)));
    const ChoiceOrder order = order_of(Amount{static_cast<std::uint64_t>(state.range(1))});
    Random random{2};
    for (auto _ : state) CHECK(choose_coins(coins, order, random), "there is enough");
    state.SetItemsProcessed(state.iterations());
}

void choose_among_unordered_coins(benchmark::State& state) {
    const std::vector<SpentCoin> coins = random_coins(state.range(0));
    const ChoiceOrder order = order_of(Amount{static_cast<std::uint64_t>(state.range(1))});
    Random random{2};
    for (auto _ : state) CHECK(choose_coins(in_order(coins), order, random), "there is enough");
    state.SetItemsProcessed(state.iterations());
}

void sizes(benchmark::internal::Benchmark* bench) {
    bench->ArgNames({"coins", "units"});
    for (const std::int64_t coins : {1'000, 10'000, 100'000})
        for (const std::int64_t units : {10'000'000, 1'000'000'000}) bench->Args({coins, units});
}
BENCHMARK(choose_among_kept_coins)->Apply(sizes)->Unit(benchmark::kMicrosecond);
BENCHMARK(choose_among_unordered_coins)->Apply(sizes)->Unit(benchmark::kMicrosecond);

}  // namespace
}  // namespace bezant::keys
