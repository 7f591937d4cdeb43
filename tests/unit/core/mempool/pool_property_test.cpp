// SPDX-License-Identifier: Apache-2.0
// Compares a pool with NaivePool while payments arrive and the tip moves in a random tree.
#include <gtest/gtest.h>

#include <set>

#include "core/chain/archive.hpp"
#include "core/chain/local_chain.hpp"
#include "core/ledger/codec.hpp"
#include "core/mempool/mempool.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/core/mempool/naive_pool.hpp"

namespace bezant {
namespace {

using test::ChainBuilder;

/// Gives the same payments and tips to a Mempool and to a NaivePool, and compares them.
class TwinPools {
public:
    TwinPools(const ChainBuilder& builder, std::size_t package_max)
        : builder_(builder),
          archive_(builder.parameters(), verifier_),
          chain_(archive_),
          pool_(archive_,
                {.ancestors_max = package_max, .descendants_max = package_max, .orphans_max = 0}),
          naive_(builder, package_max) {}

    void offer(const Transaction& payment) {
        const auto admission = pool_.add(archive_.add_transaction(payment), chain_.tip());
        const auto fee = naive_.add(payment, tip_);
        ASSERT_EQ(admission.has_value(), fee.has_value());
        if (!fee) return;
        ASSERT_EQ(admission->fee, *fee);
        ++admitted;
    }

    /// Lets other participants check the payment first, so that the archive remembers the verdict.
    void offer_to_others(const Transaction& payment) {
        for (int other = 0; other < 2; ++other)
            (void)Mempool{archive_, {}}.add(archive_.add_transaction(payment), chain_.tip());
    }

    /// Connects the next block of the builder.
    void take_block() {
        const BlockIndex block = *archive_.add_block(builder_[indices_.size()].block);
        indices_.push_back(block);
        CHECK(chain_.accept_header(block, from_unix_seconds(4'000'000'000)), "the header is valid");
        const TipChange tip = *chain_.accept_body(block);
        if (!tip.moved()) return;
        follow(tip);
        if (!tip.disconnected.empty()) ++reorganisations;
    }

    void expect_same() const {
        const std::vector<TransactionIndex> held = pool_.payments();
        ASSERT_EQ(held.size(), naive_.payments().size());
        for (std::size_t i = 0; i < held.size(); ++i)
            ASSERT_EQ(archive_.transactions()[held[i]].transaction, naive_.payments()[i]);
        ASSERT_EQ(pool_.bytes(), naive_.bytes());
        ASSERT_EQ(pool_.select(SIZE_MAX).payments.size(), held.size());
        for (const TransactionIndex payment : held) expect_links(payment);
    }

    std::size_t admitted = 0;
    std::size_t reorganisations = 0;
    std::size_t dropped = 0;  ///< because of a payment in a block

private:
    /// Checks that each payment of the pool stayed, was confirmed or was dropped.
    void follow(const TipChange& tip) {
        std::multiset<TransactionIndex> before;
        for (const TransactionIndex payment : pool_.payments()) before.insert(payment);
        const PoolChange change = pool_.follow(tip);
        tip_ = static_cast<std::size_t>(std::ranges::find(indices_, tip.to) - indices_.begin());
        naive_.follow(payments_of(tip.disconnected), tip_);

        std::multiset<TransactionIndex> after{change.confirmed.begin(), change.confirmed.end()};
        for (const TransactionIndex payment : pool_.payments()) after.insert(payment);
        for (const TransactionIndex payment : change.returned) after.erase(payment);
        for (const auto& gone : change.dropped) {
            if (before.contains(gone.payment)) after.insert(gone.payment);
            if (!gone.winner) continue;  // an ancestor was a disconnected coinbase
            ASSERT_TRUE(is_confirmed(*gone.winner));
            ++dropped;
        }
        ASSERT_EQ(after, before);
    }

    /// Of blocks, the last first.
    [[nodiscard]] std::vector<Transaction> payments_of(
        const std::vector<BlockIndex>& blocks) const {
        std::vector<Transaction> payments;
        for (auto block = blocks.rbegin(); block != blocks.rend(); ++block) {
            const Block whole = archive_.assemble(*block);
            payments.insert(payments.end(), whole.transactions.begin() + 1,
                            whole.transactions.end());
        }
        return payments;
    }

    [[nodiscard]] bool is_confirmed(TransactionIndex payment) const {
        const TransactionFact& fact = archive_.transactions()[payment];
        return chain_.coin(fact.creates.front()).state != CoinState::unknown;
    }

    void expect_links(TransactionIndex payment) const {
        const TransactionFact& fact = archive_.transactions()[payment];
        ASSERT_EQ(pool_.find(fact.id), payment);
        for (const CoinIndex coin : fact.spends) {
            ASSERT_EQ(pool_.spender(coin), payment);
            ASSERT_EQ(pool_.coin(coin, chain_.tip()).state, CoinState::spent);
        }
        for (const CoinIndex coin : fact.creates) ASSERT_TRUE(pool_.creates(coin));
    }

    const ChainBuilder& builder_;
    DirectVerifier verifier_;
    Archive archive_;
    LocalChain chain_;
    Mempool pool_;
    test::NaivePool naive_;
    std::vector<BlockIndex> indices_{genesis_index};
    std::size_t tip_ = 0;  ///< the builder's number
};

TEST(PoolProperty, EqualsTheNaivePoolOnEveryTip) {
    std::size_t admitted = 0;
    std::size_t reorganisations = 0;
    std::size_t dropped = 0;
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(30); ++seed) {
        SCOPED_TRACE(seed);
        ChainBuilder builder{seed};
        builder.grow_tree(40);
        TwinPools pools{builder, seed % 2 == 0 ? 1'000 : 1 + seed % 5};
        for (std::size_t block = 1; block < builder.size(); ++block) {
            for (std::uint64_t offers = builder.random().below(8); offers > 0; --offers) {
                const Transaction& payment = builder.random().pick(builder.payments());
                if (offers % 2 == 1) pools.offer_to_others(payment);
                ASSERT_NO_FATAL_FAILURE(pools.offer(payment));
            }
            ASSERT_NO_FATAL_FAILURE(pools.take_block());
            ASSERT_NO_FATAL_FAILURE(pools.expect_same());
        }
        admitted += pools.admitted;
        reorganisations += pools.reorganisations;
        dropped += pools.dropped;
    }
    EXPECT_GT(admitted, 0U);
    if (test::seeds_to_try(30) < 30) return;
    EXPECT_GT(reorganisations, 20U);
    EXPECT_GT(dropped, 20U);
}

}  // namespace
}  // namespace bezant
