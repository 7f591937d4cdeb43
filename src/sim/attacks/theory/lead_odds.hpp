// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "sim/attacks/theory/odds.hpp"

namespace bezant::sim {

/// What happens to a secret miner from a lead of two blocks until its lead is one. It answers each
/// block of the others by a block of the same height, which risks nothing. The others find n blocks
/// in that time with chance
///
///     C(2n - 2, n - 1) / n  a^(n-1) b^n,  with a for the miner's share of the hash rate, b = 1 - a
///
/// (a Catalan number of ways). When a part g of the others mines on the miner's block, and one of
/// them finds the next, all earlier blocks of the miner are final. The sums over all n have closed
/// forms, so leads need no limit.
struct LeadOdds {
    explicit LeadOdds(const RaceOdds& odds);

    double others_mean = 0;  ///< mean number of the others' blocks in that time
    /// How many of these heights are not final at the end, on average.
    double open_mean = 0;
    /// Chance that no block of the others is on one of the miner's.
    double none_on_ours = 0;
    /// The same, if the miner could not answer the last block of the others before the lead.
    double none_after_first = 0;
};

/// The same, for each number of blocks from 1 to a limit. Index 0 is not used.
struct LeadLengths {
    LeadLengths(const RaceOdds& odds, std::uint32_t length_max);

    /// Chance that the others find n blocks, none of them on the miner's.
    std::vector<double> none_on_ours;
    std::vector<double> none_after_first;
    /// Chance that one of them is on the miner's, and that after it n heights are not final.
    std::vector<double> open;
    std::vector<double> open_after_first;
};

}  // namespace bezant::sim
