// SPDX-License-Identifier: Apache-2.0
#include "node/peers/inbound_limits.hpp"

#include <algorithm>

namespace bezant::node {

const ConnectionRefusal* reason_to_refuse(const NetworkAddress& from,
                                          const InboundAddresses& inbound,
                                          const InboundLimits& limits) {
    const auto& [greeting, connected] = inbound;
    if (greeting.size() >= limits.handshakes_max) return &refusals::busy;
    if (greeting.size() + connected.size() >= limits.inbound_max) return &refusals::no_room;
    if (reach_of(from.host) != Reach::everybody) return nullptr;
    const auto of_group = [group = group_of(from)](const NetworkAddress& other) {
        return group_of(other) == group;
    };
    const auto count =
        std::ranges::count_if(greeting, of_group) + std::ranges::count_if(connected, of_group);
    if (static_cast<std::size_t>(count) < limits.inbound_per_group_max) return nullptr;
    return &refusals::crowded;
}

}  // namespace bezant::node
