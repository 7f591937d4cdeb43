// SPDX-License-Identifier: Apache-2.0
// What nodes do beyond the consensus rules, and light wallets count on.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

/// How long a payment stays in a node's pool, and a wallet offers it: two weeks, as in Bitcoin Core
/// (-mempoolexpiry).
inline constexpr Duration pool_time_max = seconds(std::int64_t{14} * 24 * 3'600);

/// A node's pool allows a payment so many ancestors, and so many descendants, each counted with the
/// payment itself (docs/spec/rules.md).
inline constexpr std::size_t pool_chain_max = 25;

/// Returns whether a tip is so old that newer blocks probably exist. The limit is 15 block
/// intervals, plus the error that the rules allow in a block's time. With steady mining, less than
/// one block in three million takes so long (e^-15).
[[nodiscard]] inline bool is_old_tip(std::int64_t age_seconds, const Parameters& rules) {
    return age_seconds > rules.future_seconds_max + std::int64_t{15} * rules.block_interval_seconds;
}

}  // namespace bezant
