// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>

namespace bezant {

// A block that took little work is cheap to undo. So wallets *weigh* confirmations against the
// *usual work* of a block: a slow average, in hashes, that begins as the work of the genesis block.
// It falls only in proportion to work that was done, so an attacker cannot lower it with nearly
// free blocks. This is no consensus rule (docs/wallet-reference.md, "Cheap confirmations").

/// Returns the usual work after so many more blocks, which took `work` together.
[[nodiscard]] inline double usual_work_after(double usual, double work, std::uint32_t blocks = 1) {
    constexpr double memory_blocks = 144;  // about how many blocks the average spans
    if (blocks == 0) return usual;
    const double mean = work / blocks;
    if (mean > usual) return usual + (mean - usual) * std::min(1.0, blocks / memory_blocks);
    return std::max(mean, usual - work / memory_blocks);
}

/// Returns the weighed confirmations of `blocks` blocks that took `work` together: at most one for
/// each block. Half of the usual work is enough for one, because an honest difficulty varies.
[[nodiscard]] inline std::uint32_t weighed_confirmations(std::uint32_t blocks, double work,
                                                         double usual) {
    return static_cast<std::uint32_t>(std::min<double>(blocks, 2 * work / std::max(usual, 1.0)));
}

}  // namespace bezant
