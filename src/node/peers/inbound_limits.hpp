// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "core/participant/addresses/network_address.hpp"
#include "node/peers/refusals.hpp"

namespace bezant::node {

/// Limits on inbound connections.
struct InboundLimits {
    std::size_t inbound_max = 125;
    /// Maximum for one network group, for hosts on the public internet. A party that owns one group
    /// cannot keep others out, neither by staying connected nor by never finishing its handshakes.
    std::size_t inbound_per_group_max = 16;
    std::size_t handshakes_max = 64;
};

/// The addresses from which inbound connections come.
struct InboundAddresses {
    std::vector<NetworkAddress> greeting;   ///< handshakes in progress
    std::vector<NetworkAddress> connected;  ///< includes peers that are being evicted
};

/// Returns why a new connection from this address is refused, or null if it is accepted.
/// The cost is linear in the number of inbound connections.
[[nodiscard]] const ConnectionRefusal* reason_to_refuse(const NetworkAddress& from,
                                                        const InboundAddresses& inbound,
                                                        const InboundLimits& limits);

}  // namespace bezant::node
