// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "node/running_node.hpp"
#include "node/stratum/block_work.hpp"

namespace bezant::stratum {

/// Searches for blocks on the node's tip on the calling thread, as fast as the processor allows.
/// Each step is short enough not to delay the node, which runs on the same thread.
class BlockSearch {
public:
    /// The blocks pay `paid`. `tries_max` is how many nonces to try at most, for all blocks
    /// together. The node must outlive the search.
    BlockSearch(node::RunningNode& node, const PublicKeyHash& paid, std::uint64_t tries_max)
        : node_(node), paid_(paid), tries_left_(tries_max) {}

    /// Allows this many more tries from now on, instead of those that are left.
    void renew_tries(std::uint64_t tries_max) { tries_left_ = tries_max; }

    /// Whether all tries are used up.
    [[nodiscard]] bool is_exhausted() const { return tries_left_ == 0; }

    /// Tries some nonces for a block on the current tip, which takes about ten milliseconds.
    /// Returns the block if one of them solves it.
    [[nodiscard]] std::optional<Block> step();

private:
    [[nodiscard]] bool is_outdated() const;
    void start_new_block();

    node::RunningNode& node_;
    PublicKeyHash paid_;
    std::uint64_t tries_left_;
    BlockIndex tip_ = no_block;
    Time block_made_at_;
    std::optional<Block> block_;
    std::uint64_t searched_ = 0;  ///< nonces of this block that were tried
};

}  // namespace bezant::stratum
