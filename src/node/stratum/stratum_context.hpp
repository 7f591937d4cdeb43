// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "node/stratum/share_difficulty.hpp"
#include "node/stratum/stale_allowance.hpp"
#include "node/stratum/work_source.hpp"
#include "node/stratum/worker_book.hpp"

namespace bezant::stratum {

/// What all connections of a Stratum server share.
struct StratumContext {
    /// The node must outlive this object.
    explicit StratumContext(node::RunningNode& served) : node(served), works(served) {}

    node::RunningNode& node;
    WorkSource works;
    WorkerBook workers;
    StaleAllowance stale_shares{};
    /// The share difficulty of all programs; nothing: each program gets its own, from its hash
    /// rate.
    std::optional<ShareDifficulty> fixed_difficulty{};
};

}  // namespace bezant::stratum
