// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "node/rpc/rpc_error.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// The lowest estimate of the fee for each byte, in units of 0.00000001 BZT.
inline constexpr std::uint64_t fee_rate_min = 2;

/// Maximum number of blocks for which a fee is estimated; that of bitcoind.
inline constexpr std::uint32_t fee_target_max = 1'008;

/// A payment in the pool.
struct WaitingPayment {
    std::uint64_t rate = 0;  ///< fee for each byte, rounded down
    std::uint64_t bytes = 0;
};

/// Returns the highest fee rate of a payment for which there is no room in so many bytes of blocks,
/// if those with higher rates are confirmed first; 0 if there is room for all.
[[nodiscard]] std::uint64_t highest_rate_left_out(std::vector<WaitingPayment> waiting,
                                                  std::uint64_t room);

/// Returns `fee_rate_min`, or more if the pool or all peers demand that.
[[nodiscard]] std::uint64_t least_fee_rate(const node::RunningNode& node);

/// Estimates the lowest fee for each byte with which a payment is confirmed within so many blocks,
/// in units of 0.00000001 BZT: more than what the payments in the pool pay that do not fit into
/// these blocks, and no less than the pool demands or `fee_rate_min`. Payments that arrive later
/// are not foreseen. An error if `blocks` is out of range.
[[nodiscard]] Result<std::uint64_t, RpcError> fee_rate_within(node::RunningNode& node,
                                                              std::uint32_t blocks);

}  // namespace bezant::rpc
