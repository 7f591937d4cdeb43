// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/chain/storage.hpp"
#include "node/store/ledger_companion.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::store {

/// The storage of a deployed node. It writes what the archive has learnt to the store that backs
/// the archive. One atomic write contains the blocks appended since the last sync, their records,
/// all coin changes on the way to the new tip, and the data to undo them. Coins that are created
/// and spent on that way are never written.
class LedgerStorage final : public Storage {
public:
    /// The ledger must back the archive. Both must outlive the storage.
    LedgerStorage(StoredLedger& ledger, Archive& archive) : ledger_(ledger), archive_(archive) {}

    /// Loads everything from the store into the archive. Must be called once, before anything is
    /// added to the archive. Returns the blocks in the order in which they were appended. The cost
    /// is linear in their number.
    [[nodiscard]] Result<std::vector<BlockIndex>, StorageError> load() override;

    /// Adds a valid block to the next sync. It must not have been appended before, and its body
    /// must be in memory.
    [[nodiscard]] Result<void, StorageError> append(BlockIndex block) override;

    /// Moves the store to this tip, which must be valid, with all its ancestors appended. All
    /// bodies between the old tip and the new one must be in memory. Costs nothing if nothing has
    /// changed.
    [[nodiscard]] Result<void, StorageError> sync(BlockIndex tip) override;

    /// Begins a sync on another thread. The archive goes on with the store as it was, until
    /// `finish_sync` or the next sync. A sync that was begun before must be finished, and the
    /// stored chain must only grow: otherwise the archive could forget blocks that the step back
    /// needs.
    void begin_sync(BlockIndex tip);
    [[nodiscard]] bool can_begin_sync(BlockIndex tip) const {
        return archive_.blocks().is_ancestor(archive_.stored_tip(), tip);
    }
    /// Waits for the sync that `begin_sync` began, if there is one.
    [[nodiscard]] Result<void, StorageError> finish_sync();
    [[nodiscard]] bool is_syncing() const { return under_way_.has_value(); }

    /// Reads the blocks that a user has set aside, after `load`. Nothing if there never were any.
    [[nodiscard]] std::optional<std::vector<BlockIndex>> load_set_aside() const;
    /// Adds them to the next sync, in place of the earlier ones.
    void replace_set_aside(std::vector<BlockIndex> blocks) { set_aside_ = std::move(blocks); }
    [[nodiscard]] bool has_new_set_aside() const { return set_aside_.has_value(); }

    /// Adds a companion, called after those added before. It must exist until it is removed by
    /// `remove_companion`.
    void add_companion(LedgerCompanion& companion) { companions_.push_back(&companion); }
    void remove_companion(LedgerCompanion& companion) { std::erase(companions_, &companion); }

private:
    /// What a write contains.
    struct Move {
        BlockIndex tip;
        std::vector<BlockIndex> appended;
    };

    [[nodiscard]] Database::Batch batch_for(const Move& move);
    [[nodiscard]] Result<void, StorageError> settle(Move move, Result<void, StorageError> written);
    void notify_companions(bool written);
    void put_blocks(Database::Batch& batch, std::span<const BlockIndex> appended) const;
    void move_to(Database::Batch& batch, BlockIndex tip);
    void step_back(Database::Batch& batch, CoinChanges& coins, BlockIndex block);
    void step_forward(Database::Batch& batch, CoinChanges& coins, BlockIndex block, Height fork,
                      BlockIndex tip);
    [[nodiscard]] ChainStep step_of(BlockIndex block, const BlockEffect& effect) const;
    [[nodiscard]] BlockEffect without_spent_coins(BlockEffect effect, BlockIndex block,
                                                  BlockIndex tip) const;

    StoredLedger& ledger_;
    Archive& archive_;
    std::vector<LedgerCompanion*> companions_;
    std::vector<BlockIndex> appended_;
    std::optional<std::vector<BlockIndex>> set_aside_;  ///< not written yet
    std::optional<Move> under_way_;                     ///< what another thread writes
    std::uint64_t next_sequence_ = 1;
};

}  // namespace bezant::store
