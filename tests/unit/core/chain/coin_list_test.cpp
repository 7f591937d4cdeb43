// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tables/coin_list.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "core/base/random.hpp"

namespace bezant {
namespace {

TEST(CoinList, IsCopiedAndMovedLikeAVector) {
    Random random{1};
    std::array<CoinList, 4> lists;
    std::array<std::vector<CoinIndex>, 4> vectors;
    for (std::uint32_t step = 0; step < 1'000; ++step) {
        const std::size_t from = random.below(lists.size());
        const std::size_t to = random.below(lists.size());
        lists[to] = random.chance(1, 2) ? CoinList{lists[from]} : std::move(lists[from]);
        vectors[to] = vectors[from];
        vectors[from].resize(random.below(6));
        lists[from] = CoinList{vectors[from].size()};
        for (std::uint32_t i = 0; i < vectors[from].size(); ++i)
            lists[from][i] = vectors[from][i] = CoinIndex{8 * step + i};
        ASSERT_TRUE(std::ranges::equal(lists, vectors, std::ranges::equal)) << step;
    }
}

}  // namespace
}  // namespace bezant
