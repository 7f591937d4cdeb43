// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/chain/archive.hpp"
#include "node/store/ledger_companion.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::store {

/// A block read from the store, with the coins that it spent. A companion that is behind the chain
/// needs it to catch up.
struct StoredBlock {
    BlockHash hash;
    Height height;
    Block block;
    std::vector<SpentCoin> spent;

    /// Returns a step that refers to this object.
    [[nodiscard]] ChainStep step() const { return step_to(block, hash, height, spent); }
};

/// Reads the block at this height of the stored chain. The ledger must back the archive.
[[nodiscard]] StoredBlock read_stored_block(StoredLedger& ledger, const Archive& archive,
                                            Height height);

/// Reads a block that the stored chain has left but the index still contains. Its undo data are
/// gone, but the index knows which blocks created the coins. These are read, each once.
[[nodiscard]] StoredBlock read_abandoned_block(StoredLedger& ledger, const Archive& archive,
                                               BlockIndex block);

}  // namespace bezant::store
