// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/time.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "core/participant/event.hpp"

namespace bezant {

/// The properties of an inbound peer on which its eviction depends.
struct InboundPeer {
    PeerId peer;
    NetworkGroup group;
    std::uint64_t group_secret = 0;  ///< keyed hash of the group, which only we can compute
    Time connected_at;
    std::optional<Duration> ping_time;  ///< the shortest; empty if never measured
    std::optional<Time> payment_at;     ///< when it last sent a payment that was accepted
    std::optional<Time> block_at;       ///< when it last sent a valid block
};

/// Chooses the inbound peer to evict (Bitcoin Core's SelectNodeToEvict). An attacker that wants to
/// fill the slots must beat honest peers in every one of these criteria:
///
/// - Protected are 4 peers from secretly chosen network groups, the 8 with the shortest ping times,
/// the 4 that sent a payment last, and the 4 that sent a block last.
/// - Of the rest, the half that has been connected longest is protected.
/// - Of those that remain, the largest network group loses the peer that connected last. If groups
/// are equally large, the one with the latest connection loses it.
///
/// Returns nothing if all are protected. Each peer must have its own number; the order of the
/// peers does not matter.
[[nodiscard]] std::optional<PeerId> choose_to_evict(std::vector<InboundPeer> peers);

}  // namespace bezant
