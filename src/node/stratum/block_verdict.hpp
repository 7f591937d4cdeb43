// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "node/running_node.hpp"

namespace bezant::stratum {

/// The result of submitting a block.
struct BlockVerdict {
    enum class Kind : std::uint8_t {
        accepted,   ///< the block is on the best chain
        stale,      ///< valid, but a block seen before has as much work
        duplicate,  ///< the node had the block already, and knows no rule that it breaks
        refused,    ///< the block breaks a rule: see `rejection`
    };

    Kind kind = Kind::accepted;
    std::optional<Rejection> rejection{};
};

/// Submits a block. When this returns, an accepted block is on the disk. Peers get it as soon as
/// control returns to the event loop.
[[nodiscard]] BlockVerdict submit(node::RunningNode& node, Block block);

}  // namespace bezant::stratum
