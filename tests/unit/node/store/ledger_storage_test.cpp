// SPDX-License-Identifier: Apache-2.0
// A store must contain the ledger after its tip, through forks, restarts and the removal of blocks
// from memory.
#include "node/store/ledger_storage.hpp"

#include <gtest/gtest.h>

#include <map>

#include "tests/seeds.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/store/deployed.hpp"

namespace bezant::store {
namespace {

using test::ChainBuilder;
using test::Deployed;
using test::TemporaryFolder;

std::map<OutPoint, Coin> coins_in(Deployed& node) {
    std::map<OutPoint, Coin> coins;
    node.ledger().database().scan(Family::coins, [&](ByteView key, ByteView value) {
        Decoder in{key};
        OutPoint outpoint;
        outpoint.transaction = in.fixed<TransactionId>("transaction");
        outpoint.index = in.u32("index");
        coins[outpoint] = whole(value, decode_coin).value();
        return true;
    });
    return coins;
}

std::map<OutPoint, Coin> unspent(const test::CoinMap& all) {
    std::map<OutPoint, Coin> coins;
    for (const auto& [outpoint, found] : all.all())
        if (found.state == CoinState::unspent) coins[outpoint] = found.coin;
    return coins;
}

/// The store must have exactly the coins after its tip, and undo data for exactly the blocks on the
/// way there.
void expect_intact(const ChainBuilder& builder, Deployed& node) {
    const std::size_t tip = test::numbers_to(builder, node.ledger().tip()).back();
    ASSERT_EQ(coins_in(node), unspent(builder[tip].coins));
    for (std::size_t block = 0; block < builder.size(); ++block) {
        const auto undo = node.ledger().spent_by(builder[block].hash);
        ASSERT_EQ(undo.has_value(), builder.is_ancestor(block, tip));
        if (undo) {
            ASSERT_EQ(*undo, builder[block].effect.spent);
        }
    }
}

/// A random tree of blocks, and a folder for a store.
struct Trial {
    explicit Trial(std::uint64_t seed) : builder(seed), random(seed) { builder.grow_tree(60, 10); }

    ChainBuilder builder;
    Random random;
    TemporaryFolder folder;
};

TEST(LedgerStorage, ContainsTheLedgerAfterItsTipThroughForksAndRestarts) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(6); ++seed) {
        SCOPED_TRACE(seed);
        Trial trial{seed};
        auto& [builder, random, folder] = trial;
        auto node = std::make_unique<Deployed>(builder, folder.file("store"));
        for (std::size_t block = 1; block < builder.size(); ++block) {
            node->take(block);
            if (random.chance(1, 2)) continue;
            ASSERT_TRUE(node->sync());
            if (random.chance(1, 3)) node->forget(random);
            if (random.chance(1, 6)) {
                node.reset();
                node = std::make_unique<Deployed>(builder, folder.file("store"));
            }
            ASSERT_NO_FATAL_FAILURE(expect_intact(builder, *node));
        }
    }
}

TEST(LedgerStorage, IsAsItWasWhileAnotherThreadWrites) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(6); ++seed) {
        SCOPED_TRACE(seed);
        Trial trial{seed};
        auto& [builder, random, folder] = trial;
        Deployed node{builder, folder.file("store")};
        for (std::size_t block = 1; block < builder.size(); ++block) {
            node.take(block);
            if (!random.chance(1, 3)) continue;
            ASSERT_TRUE(node.storage().finish_sync());
            if (!node.storage().can_begin_sync(node.next_tip())) {
                ASSERT_TRUE(node.sync());
                continue;
            }
            const BlockHash before = node.tip();
            node.begin_sync();
            if (random.chance(1, 2)) node.forget(random);
            ASSERT_NO_FATAL_FAILURE(expect_intact(builder, node));
            ASSERT_EQ(node.ledger().tip(), before);
        }
        const BlockHash last = node.archive().blocks()[node.next_tip()].hash;
        ASSERT_TRUE(node.sync());
        EXPECT_EQ(node.ledger().tip(), last);
        expect_intact(builder, node);
    }
}

TEST(LedgerStorage, ReportsAFailedWriteWhichChangesNothing) {
    struct Companion final : LedgerCompanion {
        void connect(const ChainStep&, Database::Batch&) override { ++steps; }
        void disconnect(const ChainStep&, Database::Batch&) override {}
        void on_written(bool written) override { results.push_back(written); }
        int steps = 0;
        std::vector<bool> results;
    };
    ChainBuilder builder{4};
    for (std::size_t parent = 0; parent < 3; ++parent) builder.grow(parent);
    const TemporaryFolder folder;
    (void)StoredLedger::open(folder.file("store"), builder.parameters()).value();
    Deployed node{builder, StoredLedger::open_to_read(folder.file("store")).value()};
    Companion companion;
    node.storage().add_companion(companion);
    for (std::size_t block = 1; block < builder.size(); ++block) node.take(block);
    EXPECT_EQ(node.sync().error(), StorageError::write_failed);
    node.begin_sync();
    EXPECT_EQ(node.storage().finish_sync().error(), StorageError::write_failed);
    EXPECT_EQ(companion.steps, 6) << "the same steps come again";
    EXPECT_EQ(companion.results, (std::vector{false, false}));
    EXPECT_EQ(node.height(), Height{0});
    EXPECT_EQ(node.ledger().tip(), builder.parameters().genesis_hash);
}

TEST(LedgerStorage, KnowsTheSameAfterARestart) {
    ChainBuilder builder{3};
    builder.grow_tree(40);
    const TemporaryFolder folder;
    {
        Deployed node{builder, folder.file("store")};
        for (std::size_t block = 1; block < builder.size(); ++block) node.take(block);
        ASSERT_TRUE(node.sync());
    }
    Deployed node{builder, folder.file("store")};
    ASSERT_EQ(node.loaded().size(), builder.size() - 1);
    for (std::size_t block = 1; block < builder.size(); ++block) {
        const BlockIndex index = node.loaded()[block - 1];
        EXPECT_EQ(node.archive().blocks()[index].hash, builder[block].hash) << "in the same order";
        EXPECT_EQ(node.archive().validate_block(index), nullptr);
        EXPECT_EQ(node.archive().sums(index).supply, builder[block].coins.unspent_sum());
        EXPECT_EQ(node.ledger().block(builder[block].hash), builder[block].block);
    }
    EXPECT_EQ(node.archive().transactions().size(), 1U) << "no transaction is read";
}

TEST(LedgerStorage, LosesWhatWasNotSynced) {
    ChainBuilder builder{4};
    const std::size_t first = builder.grow(0);
    const std::size_t second = builder.grow(first);
    const TemporaryFolder folder;
    {
        Deployed node{builder, folder.file("store")};
        node.take(first);
        ASSERT_TRUE(node.sync());
        node.take(second);
    }
    Deployed node{builder, folder.file("store")};
    EXPECT_EQ(node.ledger().tip(), builder[first].hash);
    EXPECT_EQ(node.loaded().size(), 1U);
    EXPECT_FALSE(node.ledger().block(builder[second].hash));
}

TEST(LedgerStorage, WritesOnlyIfSomethingHasChangedAndTriesAgainAfterAFailure) {
    ChainBuilder builder{4};
    const std::size_t block = builder.grow(0);
    const TemporaryFolder folder;
    (void)StoredLedger::open(folder.file("store"), builder.parameters()).value();
    Deployed node{builder, StoredLedger::open_to_read(folder.file("store")).value()};
    EXPECT_TRUE(node.storage().sync(genesis_index));
    node.storage().begin_sync(genesis_index);
    EXPECT_FALSE(node.storage().sync(genesis_index)) << "the write that was begun has failed";
    node.take(block);
    EXPECT_FALSE(node.storage().sync(genesis_index));
    EXPECT_FALSE(node.storage().sync(genesis_index)) << "the block still has to be written";
}

TEST(LedgerStorage, RemembersTheBlocksThatWereSetAsideInALaterFormat) {
    ChainBuilder builder{4};
    builder.grow(builder.grow(0));
    const TemporaryFolder folder;
    Deployed node{builder, folder.file("store")};
    for (std::size_t block = 1; block < builder.size(); ++block) node.take(block);
    ASSERT_TRUE(node.sync());
    EXPECT_FALSE(node.storage().load_set_aside());
    const std::vector aside{node.next_tip(), node.archive().blocks()[node.next_tip()].parent};
    node.storage().replace_set_aside(aside);
    ASSERT_TRUE(node.sync());
    EXPECT_FALSE(node.storage().has_new_set_aside());
    EXPECT_EQ(node.storage().load_set_aside(), aside);
    EXPECT_EQ(node.ledger().database().get(Family::meta, meta_format()), (Bytes{2, 0, 0, 0}));
}

}  // namespace
}  // namespace bezant::store
