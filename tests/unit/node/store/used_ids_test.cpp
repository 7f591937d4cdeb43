// SPDX-License-Identifier: Apache-2.0
// A chain has each pair of payer and id once: on any branch, after restarts, and whatever a node
// has forgotten.
#include <gtest/gtest.h>

#include "core/chain/tip_coins.hpp"
#include "node/store/index/ledger_index.hpp"
#include "node/store/ledger_storage.hpp"
#include "tests/seeds.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/core/mempool/currency.hpp"

namespace bezant::store {
namespace {

/// A valid block, and the plain truth after it.
struct Grown {
    Block block;
    Height height;
    std::vector<test::Spend> coins;
    std::set<std::pair<PublicKey, std::uint64_t>> ids{};
    std::vector<BlockEffect> effects{};  ///< of all blocks up to it, by the plain check
};

/// The archive, store and index of a node.
struct StoredNode {
    StoredNode(const std::string& folder, const Parameters& rules)
        : ledger(StoredLedger::open(folder, rules, {.synced = false}).value()),
          archive(rules, verifier, {.stored = ledger.get()}),
          storage(*ledger, archive) {
        CHECK(storage.load(), "the store is sound");
        storage.add_companion(index.emplace(*ledger, archive));
        while (!index->scan().value()) {
        }
    }

    DirectVerifier verifier;
    std::unique_ptr<StoredLedger> ledger;
    Archive archive;
    LedgerStorage storage;
    std::optional<LedgerIndex> index;
};

class UsedIds {
public:
    explicit UsedIds(std::uint64_t seed)
        : random_(seed),
          rules_(test::network_with_currency({{bezants(1), ada_.owner},
                                              {bezants(2), ada_.owner},
                                              {bezants(3), ada_.owner},
                                              {bezants(1), ben_.owner}})) {
        Grown genesis{.block = rules_.genesis, .height = {}, .coins = {}};
        for (std::uint32_t i = 0; i < 4; ++i)
            genesis.coins.push_back(
                test::coin_of(rules_.genesis.transactions.front(), i, i < 3 ? ada_ : ben_));
        genesis.effects = {genesis_effect(rules_.genesis)};
        grown_.push_back(std::move(genesis));
        restart();
    }

    void step() {
        if (random_.chance(1, 4)) restart();
        if (random_.chance(1, 4)) {
            Archive& archive = node_->archive;
            archive.forget_buried(archive.blocks()[archive.stored_tip()].height, {});
        }
        offer_child_of(random_.chance(2, 3) ? grown_.back() : random_.pick(grown_));
    }

    std::size_t refusals = 0;

private:
    void restart() {
        node_.reset();
        node_.emplace(folder_.file("store"), rules_);
    }

    /// Returns whether its new payments have only unused ids.
    bool add_payments(Grown& child) {
        std::vector<Transaction> payments;
        bool is_valid = true;
        for (std::uint64_t left = 1 + random_.below(2); left > 0; --left) {
            test::Spend& coin = child.coins[random_.index_below(child.coins.size())];
            const std::uint64_t id = random_.below(12);
            is_valid = child.ids.emplace(coin.owner->public_key, id).second && is_valid;
            const auto topic = static_cast<Byte>(random_.below(200));
            payments.push_back(test::payment_with(coin, {test::reference(id, topic)}, rules_));
            coin = test::coin_of(payments.back(), 0, *coin.owner);
        }
        child.height = next(child.height);
        child.block = test::make_block(
            {block_hash(child.block.header), child.height, ++time_, rules_.target_limit}, ada_,
            std::move(payments), {}, rules_);
        return is_valid;
    }

    void offer_child_of(Grown child) {
        const bool is_valid = add_payments(child);
        Archive& archive = node_->archive;
        const BlockIndex block = archive.add_block(child.block).value();
        const Rejection* const broken = archive.validate_block(block);
        TipCoins coins;
        for (const BlockEffect& each : child.effects) coins.connect(each);
        const auto plain =
            check_block(child.block, archive.context_of(archive.blocks()[block].parent), coins,
                        rules_, node_->verifier);
        ASSERT_EQ(broken == nullptr, is_valid);
        ASSERT_EQ(plain.has_value(), is_valid);
        if (!is_valid) {
            EXPECT_EQ(broken->reason, Reason::id_already_used);
            EXPECT_EQ(*broken, plain.error());
            ++refusals;
            return;
        }
        // The node moves to each valid block, as after a forced handover.
        ASSERT_TRUE(node_->storage.append(block));
        archive.prepare_tip(block);
        ASSERT_TRUE(node_->storage.sync(block));
        coins.connect(child.effects.emplace_back(*plain));
        std::size_t stored = 0;
        node_->ledger->each_coin([&](const OutPoint& outpoint, const Coin& coin) {
            EXPECT_TRUE(coins.find(outpoint).state == CoinState::unspent &&
                        coins.find(outpoint).coin == coin);
            return ++stored > 0;
        });
        EXPECT_EQ(stored, child.coins.size() + child.ids.size());
        grown_.push_back(std::move(child));
    }

    test::Person ada_{"ada"};
    test::Person ben_{"ben"};
    Random random_;
    Parameters rules_;
    test::TemporaryFolder folder_;
    std::optional<StoredNode> node_;
    std::vector<Grown> grown_;
    std::uint32_t time_ = 0;
};

TEST(UsedIds, NoBranchHasAnIdTwiceWhateverTheNodeForgets) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(6) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        UsedIds life{seed};
        for (int step = 0; step < 40 && !HasFailure(); ++step) life.step();
        EXPECT_GT(life.refusals, 0U);
    }
}

}  // namespace
}  // namespace bezant::store
