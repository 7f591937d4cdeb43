// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>

#include "node/store/index/index_reader.hpp"
#include "node/store/index/indexed_block.hpp"

namespace bezant::store {

/// Computes what a series of blocks changes in a store's index, and puts it into a batch. It
/// remembers the changes, because the store does not have them until the batch is written.
class IndexDraft {
public:
    /// Starts from an index whose last block is `tip` (zeros if the index is empty). The database
    /// must outlive the draft and must not change in the meantime.
    IndexDraft(const Database& database, const BlockHash& tip) : reader_(database), tip_(tip) {}

    /// Adds the next block. A block that does not follow the index's last one changes nothing: the
    /// index is behind and will reach it later.
    void connect(const ChainStep& step, Database::Batch& batch);
    /// Removes the last block. Any other block changes nothing.
    void disconnect(const ChainStep& step, Database::Batch& batch);

    /// Returns the last block that the index will have.
    [[nodiscard]] const BlockHash& tip() const { return tip_; }

private:
    [[nodiscard]] AddressEntry& last(const PublicKeyHash& owner);
    void put_touches(const IndexedBlock& block, Height height, Database::Batch& batch);
    void move_to(const BlockHash& tip, Database::Batch& batch);

    IndexReader reader_;
    BlockHash tip_;
    std::optional<Height> first_;  ///< the height of the first block added
    /// The addresses in those blocks, with their last entries. Strangers choose addresses, so this
    /// is not a hash table.
    std::map<PublicKeyHash, AddressEntry> last_;
};

}  // namespace bezant::store
