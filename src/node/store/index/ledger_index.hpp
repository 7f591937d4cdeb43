// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "node/store/index/index_draft.hpp"
#include "node/store/stored_block.hpp"

namespace bezant::store {

/// The default limit of transactions that one call of LedgerIndex::scan() reads. The last block may
/// exceed it.
inline constexpr std::size_t scan_transactions_default = 2'000;

/// A store's index of transactions and addresses. It is updated in the same writes as the blocks,
/// also in reorganisations. See docs/design/storage.md, "The index is written with the blocks".
///
/// An index may be behind the store, because it is new or was switched off for a while. `scan` then
/// catches up; meanwhile it can be read up to its last block. After that LedgerStorage reports each
/// step.
class LedgerIndex final : public LedgerCompanion {
public:
    /// The ledger must be loaded and back the archive. Both must outlive the index.
    LedgerIndex(StoredLedger& ledger, const Archive& archive);

    /// Moves the index towards the store's tip by about `transactions_max` transactions, in one
    /// write. It removes blocks that the chain has left, then adds the following ones. Returns true
    /// when it has reached the tip. Not to be called between a step and its `on_written`.
    [[nodiscard]] Result<bool, StorageError> scan(
        std::size_t transactions_max = scan_transactions_default);

    /// Returns whether the index has reached the store's tip.
    [[nodiscard]] bool is_complete() const;
    /// Returns the height of the index's last block, or nothing if it is empty.
    [[nodiscard]] std::optional<Height> height() const;

    [[nodiscard]] IndexReader reader() const { return IndexReader{ledger_.database()}; }
    /// The store whose blocks the locations refer to.
    [[nodiscard]] const StoredLedger& ledger() const { return ledger_; }

    void disconnect(const ChainStep& step, Database::Batch& batch) override;
    void connect(const ChainStep& step, Database::Batch& batch) override;
    void on_written(bool written) override;

private:
    [[nodiscard]] IndexDraft new_draft() const { return {ledger_.database(), tip_}; }
    [[nodiscard]] std::optional<BlockIndex> block_of(const BlockHash& tip) const;
    std::size_t move_one_block(IndexDraft& draft, Database::Batch& batch);

    StoredLedger& ledger_;
    const Archive& archive_;
    BlockHash tip_;  ///< zeros if the index is empty
    std::optional<IndexDraft> draft_;
};

}  // namespace bezant::store
