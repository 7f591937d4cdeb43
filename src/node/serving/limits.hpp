// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"

namespace bezant::serving {

// What strangers may take from a node that serves wallets (docs/node-reference.md, "Limits for
// wallets"). wallet/light/messages.hpp limits the size of requests and replies.

inline constexpr std::size_t connections_max = 2'000;
/// Memory for the bodies of all requests and replies that are under way.
inline constexpr std::size_t held_bytes_max = 64'000'000;
/// The time for a request's head, and again for its body.
inline constexpr Duration sending_time_max = seconds(30);

/// All wallets together get one part in so many of the node's thread.
inline constexpr std::int64_t thread_parts = 4;
/// They may save up so much of their share, and use it in one piece.
inline constexpr Duration burst_max = milliseconds(20);
/// A request that has waited for its turn for so long is refused as `busy`.
inline constexpr Duration turn_wait_max = seconds(5);
/// A request waits so long for an index that is being built.
inline constexpr Duration index_wait_max = seconds(2);

/// Beyond so many owners of all waiting requests, only those with an equal share of it still wait.
inline constexpr std::size_t watched_owners_max = 250'000;

/// On a signed network, a request for news hears of other people's blocks so long after it came.
/// Longer times would let a wallet with two servers take one of them for lagging.
inline constexpr Duration others_blocks_hold = seconds(1);
/// There a new payment waits so long for its block, so that one reply tells of both.
inline constexpr Duration new_payment_hold = milliseconds(100);
/// The number of newest blocks whose owners a server remembers, and the limit on those owners.
inline constexpr std::size_t recent_blocks_max = 64;
inline constexpr std::size_t recent_owners_max = 50'000;
/// Owners in this number of newest blocks get the priority queue, also while they only wait for
/// their next payment.
inline constexpr std::uint32_t concerned_blocks = 8;

// A reply with payments ends early when it has taken so much work.
inline constexpr std::size_t page_blocks_max = 200;
inline constexpr std::size_t page_block_bytes_max = 1'000'000;
inline constexpr std::size_t page_lookups_max = 2'000;

/// Which clients the port for wallets serves. It has no TLS, and a proxy on this machine has a
/// private address.
enum class PlainClients : std::uint8_t {
    all,
    local,  ///< private addresses, and those in one of this machine's subnets
    with_private_address,
};

}  // namespace bezant::serving
