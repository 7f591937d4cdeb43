// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/chain/block_tree.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// Counts the tips that running, honest participants are on.
class Agreement {
public:
    Agreement(std::uint32_t participants, const BlockTree& blocks)
        : blocks_(blocks), tips_(participants) {}

    /// Sets the tip of a participant; nothing if it does not run. O(1).
    void set(ParticipantId who, std::optional<BlockIndex> tip);

    /// The number of different tips. 1 means agreement, 0 that no participant runs.
    [[nodiscard]] std::uint32_t tips() const { return different_; }
    /// The tip with most participants; among equals the one with most work, then the one of the
    /// participant with the lowest number. The genesis block if none runs. O(participants).
    [[nodiscard]] BlockIndex common_tip() const;
    /// The last block that all tips are built on, which may be a tip itself. Nothing if no
    /// participant runs. O(participants).
    [[nodiscard]] std::optional<BlockIndex> common_ancestor() const;
    /// The greatest height that any tip has had.
    [[nodiscard]] Height best_height() const { return best_height_; }
    /// Grows whenever a tip changes.
    [[nodiscard]] std::uint64_t changes() const { return changes_; }

private:
    const BlockTree& blocks_;
    std::vector<std::optional<BlockIndex>> tips_;  ///< by participant
    std::vector<std::uint32_t> counts_;            ///< participants on it, by block
    std::uint32_t different_ = 0;
    Height best_height_;
    std::uint64_t changes_ = 0;
};

}  // namespace bezant::sim
