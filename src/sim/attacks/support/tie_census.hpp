// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "core/chain/fact_index.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

class World;

/// Measures how much of the others' hash rate mines on the secret miner's block when one of the
/// others ends a tie.
class TieCensus {
public:
    /// Begins a tie: the secret miner has published this rival of the others' last block.
    void begin(BlockIndex block) { block_ = block; }
    /// Ends a tie without counting it, because no block decided it.
    void drop() { block_.reset(); }

    struct Find {
        ParticipantId by = 0;
        BlockIndex block;
    };
    /// Ends a tie, if there is one, and counts it: one of the others has found a block. `shares`
    /// has each participant's share of the hash rate. Takes time linear in the number of
    /// participants.
    void end(const World& world, const Find& find, ParticipantId miner,
             std::span<const PartsPerMillion> shares);

    /// Returns how many ties one of the others ended.
    [[nodiscard]] std::uint64_t count() const { return count_; }
    /// Returns the mean share that mined on the secret miner's block in these ties.
    [[nodiscard]] std::optional<double> mean_share() const;

private:
    std::optional<BlockIndex> block_;
    std::uint64_t count_ = 0;
    double sum_ = 0;  ///< sum of the shares
};

}  // namespace bezant::sim
