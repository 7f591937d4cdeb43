// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>

#include "core/chain/fact_index.hpp"
#include "node/stratum/limits.hpp"
#include "node/stratum/share_difficulty.hpp"
#include "node/stratum/work_source.hpp"
#include "node/stratum/worker_book.hpp"

namespace bezant::stratum {

/// Counts the shares for old jobs that programs may submit without being slowed down. When the tip
/// changes, shares for the old one are already on their way. If each of them took the time of a
/// useful one, the first share for the new tip would wait behind them.
class StaleAllowance {
public:
    /// Whether one more share for an old job may pass. All programs together have
    /// `stale_shares_max` of them for each tip.
    [[nodiscard]] bool take(BlockIndex tip) {
        if (tip != tip_) left_ = stale_shares_max;
        tip_ = tip;
        if (left_ == 0) return false;
        --left_;
        return true;
    }

private:
    BlockIndex tip_ = no_block;
    std::size_t left_ = stale_shares_max;
};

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
