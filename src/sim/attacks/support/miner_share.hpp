// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "sim/observer.hpp"

namespace bezant::sim {

class World;

/// How many blocks of one miner and of all others are in the main chain, and how many are stale.
struct MinerShare {
    std::uint64_t own = 0;  ///< the miner's blocks in the main chain
    std::uint64_t others = 0;
    std::uint64_t own_stale = 0;
    std::uint64_t others_stale = 0;

    [[nodiscard]] std::uint64_t main_chain() const { return own + others; }
    /// Returns the miner's share of the main chain's blocks; 0 if there are none.
    [[nodiscard]] double revenue() const;
    /// Returns its share of all blocks, stale ones included; 0 if there are none.
    [[nodiscard]] double found() const;
    /// Returns the share of the main chain's blocks that a miner with this share of the hash rate
    /// expects, if both sides lose as large a part of their blocks as they did. Where messages take
    /// long compared with a block, a large miner loses fewer than others.
    [[nodiscard]] double revenue_without_luck(double hash_share) const;
};

/// Returns for how many seconds a miner kept its blocks secret on average, as far as it published
/// them; 0 if it published none. Takes time linear in the number of all blocks.
[[nodiscard]] double seconds_withheld(const World& world, ParticipantId miner);

/// Counts the blocks of a miner and of all others. Takes time linear in the number of all blocks.
[[nodiscard]] MinerShare share_of_miner(const World& world, ParticipantId miner);

}  // namespace bezant::sim
