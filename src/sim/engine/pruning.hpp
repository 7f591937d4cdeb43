// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>

#include "sim/engine/engine.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// Decides when a world's archive can forget old blocks and transactions: those below a block that
/// all running participants build on. Together with the dense indices of payments, this saves
/// 11 % of the time of iblock-30.
///
/// Nothing is forgotten where somebody may ask for them again: after a restart from an old disk, in
/// an attack with a history of its own, or with another fork choice than most work. Nor in a
/// workload of rounds, whose blocks are looked at when a round ends.
class Pruning {
public:
    Pruning(const Scenario& scenario, bool is_attacked, const Engine& engine);

    /// Keeps everything from now on.
    void stop() { is_allowed_ = false; }

    /// Whether memory holds twice as many transactions as after the last pruning.
    [[nodiscard]] bool is_due() const {
        return is_allowed_ && engine_.archive().transactions().known_count() >= prune_at_;
    }

    /// Returns a block that all build on; what is below it can go. If there is none, pruning is put
    /// off.
    [[nodiscard]] std::optional<BlockIndex> common_block();

    /// To be called after the archive has been pruned.
    void done();

private:
    const Engine& engine_;
    bool is_allowed_;
    /// A compact block of a stale branch is completed from the last blocks of the chain.
    std::uint32_t blocks_kept_;
    std::size_t count_min_;  ///< with fewer transactions in memory nothing is pruned
    std::size_t prune_at_;   ///< transactions in memory at which it is next due
};

}  // namespace bezant::sim
