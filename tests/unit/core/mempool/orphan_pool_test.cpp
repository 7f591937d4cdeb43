// SPDX-License-Identifier: Apache-2.0
#include "core/mempool/orphan_pool.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <set>

#include "core/base/random.hpp"
#include "tests/seeds.hpp"

namespace bezant {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

/// The slow, obvious form of OrphanPool, which searches a list.
class SlowOrphanPool {
public:
    SlowOrphanPool(std::size_t count_max, std::size_t bytes_max)
        : count_max_(count_max), bytes_max_(bytes_max) {}

    void add(TransactionIndex payment, std::size_t bytes, const std::vector<CoinIndex>& missing) {
        const Orphan orphan{
            payment, bytes + missing.size() * missing_coin_bytes, {missing.begin(), missing.end()}};
        if (contains(payment) || count_max_ == 0 || orphan.bytes > bytes_max_) return;
        orphans_.push_back(orphan);
        while (orphans_.size() > count_max_ || this->bytes() > bytes_max_) orphans_.pop_front();
    }

    void remove(TransactionIndex payment) {
        std::erase_if(orphans_, [&](const Orphan& orphan) { return orphan.payment == payment; });
    }

    [[nodiscard]] bool contains(TransactionIndex payment) const {
        return std::ranges::find(orphans_, payment, &Orphan::payment) != orphans_.end();
    }

    [[nodiscard]] std::size_t bytes() const {
        std::size_t sum = 0;
        for (const Orphan& orphan : orphans_) sum += orphan.bytes;
        return sum;
    }

    [[nodiscard]] std::vector<TransactionIndex> payments() const {
        std::vector<TransactionIndex> all;
        for (const Orphan& orphan : orphans_) all.push_back(orphan.payment);
        return all;
    }

    std::vector<TransactionIndex> take_waiting_for(const std::vector<CoinIndex>& coins) {
        std::vector<TransactionIndex> taken;
        for (const Orphan& orphan : orphans_) {
            if (std::ranges::any_of(coins,
                                    [&](CoinIndex coin) { return orphan.missing.contains(coin); }))
                taken.push_back(orphan.payment);
        }
        for (const TransactionIndex payment : taken) remove(payment);
        return taken;
    }

private:
    struct Orphan {
        TransactionIndex payment;
        std::size_t bytes;
        std::set<CoinIndex> missing;
    };

    std::size_t count_max_;
    std::size_t bytes_max_;
    std::deque<Orphan> orphans_;
};

std::vector<TransactionIndex> kept(const OrphanPool& pool) {
    const auto payments = pool.payments();
    return {payments.begin(), payments.end()};
}

std::vector<CoinIndex> random_coins(Random& random, std::uint64_t count_max) {
    std::vector<CoinIndex> coins(random.below(count_max));
    for (CoinIndex& coin : coins) coin = CoinIndex{static_cast<std::uint32_t>(random.below(40))};
    return coins;
}

TEST(OrphanPool, EqualsTheNaivePool) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(200); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        const std::size_t count_max = random.below(12);
        const std::size_t bytes_max = 500 + random.below(10'000);
        OrphanPool pool{count_max, bytes_max};
        SlowOrphanPool slow{count_max, bytes_max};
        for (int step = 0; step < 200; ++step) {
            const TransactionIndex payment{static_cast<std::uint32_t>(random.below(30))};
            if (random.chance(2, 3)) {
                const std::size_t bytes = 1 + random.below(1'500);
                const auto missing = random_coins(random, 6);
                pool.add(payment, bytes, missing);
                slow.add(payment, bytes, missing);
            } else if (random.chance(1, 3)) {
                pool.remove(payment);
                slow.remove(payment);
            } else {
                const auto coins = random_coins(random, 10);
                ASSERT_EQ(pool.take_waiting_for(coins), slow.take_waiting_for(coins));
            }
            ASSERT_EQ(kept(pool), slow.payments());
            ASSERT_EQ(pool.bytes(), slow.bytes());
            ASSERT_EQ(pool.empty(), slow.payments().empty());
            ASSERT_EQ(pool.contains(payment), slow.contains(payment));
        }
    }
}

TEST(OrphanPool, DropsTheOldestAtTheLimitOfBytes) {
    OrphanPool pool{100, 1'000 + 3 * missing_coin_bytes};
    const std::vector missing{CoinIndex{1}};
    pool.add(TransactionIndex{1}, 400, missing);
    pool.add(TransactionIndex{2}, 400, missing);
    pool.add(TransactionIndex{3}, 800, missing);
    EXPECT_THAT(kept(pool), ElementsAre(TransactionIndex{3}));
    pool.add(TransactionIndex{4}, 2'000, missing);
    EXPECT_THAT(kept(pool), ElementsAre(TransactionIndex{3})) << "the new one alone is too large";
}

/// To compare each missing coin with each coin that a block creates would take 76,000 million steps
/// here, which is minutes.
TEST(OrphanPool, TheCostOfABlockDoesNotDependOnOtherOrphans) {
    constexpr std::uint32_t coins_each = 757;
    OrphanPool pool{100, SIZE_MAX};
    for (std::uint32_t orphan = 0; orphan < 100; ++orphan) {
        std::vector<CoinIndex> missing;
        for (std::uint32_t i = 0; i < coins_each; ++i)
            missing.emplace_back(orphan * coins_each + i);
        pool.add(TransactionIndex{orphan}, 100, missing);
    }
    std::vector<CoinIndex> created;
    for (std::uint32_t i = 0; i < 1'000'000; ++i) created.emplace_back(100 * coins_each + i);
    EXPECT_THAT(pool.take_waiting_for(created), IsEmpty());
}

}  // namespace
}  // namespace bezant
