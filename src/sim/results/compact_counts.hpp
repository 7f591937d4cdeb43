// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/chain/archive.hpp"
#include "core/participant/message.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// What a copy of a block means to the participant that receives it.
enum class BlockCopy : std::uint8_t {
    first,      ///< the first copy
    further,    ///< another copy has come, but the participant does not have the whole block yet
    of_no_use,  ///< the participant has the block already
};

/// Counts compact blocks and how many of them could be reconstructed, from the messages that
/// arrive.
class CompactCounts {
public:
    /// The archive must outlive the counts.
    explicit CompactCounts(const Archive& archive) : archive_(archive) {}

    void arriving(const CompactBlock& message, BlockCopy copy, std::size_t bytes);
    void arriving(const GetMissingTransactions& message);
    void arriving(const MissingTransactions& message, std::size_t bytes);

    /// Counts a block that arrives in full.
    void whole_arriving(BlockCopy copy);

    [[nodiscard]] const CompactBlocks& so_far() const { return counts_; }

private:
    [[nodiscard]] std::size_t whole_bytes(BlockIndex block) const;

    const Archive& archive_;
    CompactBlocks counts_;
};

}  // namespace bezant::sim
