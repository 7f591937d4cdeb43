// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <vector>

#include "core/ledger/block.hpp"
#include "core/rules/block_rules.hpp"
#include "node/store/database.hpp"

namespace bezant::store {

/// A block that the store's chain gains or loses.
struct ChainStep {
    BlockHash hash;
    Height height;
    const BlockHeader& header;
    std::vector<const Transaction*> transactions;
    std::span<const SpentCoin> spent;  ///< the coins that it spends, in the order of its inputs
};

/// Returns a step that refers to this block and the coins that it spends.
[[nodiscard]] inline ChainStep step_to(const Block& block, const BlockHash& hash, Height height,
                                       std::span<const SpentCoin> spent) {
    ChainStep step{
        .hash = hash, .height = height, .header = block.header, .transactions = {}, .spent = spent};
    for (const Transaction& transaction : block.transactions)
        step.transactions.push_back(&transaction);
    return step;
}

/// Follows the store's chain and keeps records derived from it in the store. They are written
/// together with the blocks, or not at all.
class LedgerCompanion {
public:
    LedgerCompanion() = default;
    LedgerCompanion(const LedgerCompanion&) = delete;
    LedgerCompanion& operator=(const LedgerCompanion&) = delete;
    virtual ~LedgerCompanion() = default;

    /// Called when the chain loses its last block or gains the next one. Changes go into the batch.
    /// One batch may have several steps; blocks are lost before others are gained.
    virtual void disconnect(const ChainStep& step, Database::Batch& batch) = 0;
    virtual void connect(const ChainStep& step, Database::Batch& batch) = 0;
    /// Called after the batch: `written` says whether it was written. If not, none of its steps
    /// happened, and the same steps come again with the next batch. Events may be handled between
    /// the last step and this call.
    virtual void on_written(bool written) = 0;
};

}  // namespace bezant::store
