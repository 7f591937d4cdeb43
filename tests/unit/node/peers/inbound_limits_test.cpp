// SPDX-License-Identifier: Apache-2.0
#include "node/peers/inbound_limits.hpp"

#include <gtest/gtest.h>

#include "tests/support/network_addresses.hpp"

namespace bezant::node {
namespace {

constexpr InboundLimits limits{.inbound_max = 20, .inbound_per_group_max = 4, .handshakes_max = 10};

std::string_view reason(const NetworkAddress& from, const InboundAddresses& inbound) {
    const ConnectionRefusal* const refusal = reason_to_refuse(from, inbound, limits);
    return refusal != nullptr ? refusal->for_operator : "";
}

NetworkAddress on_this_machine(std::uint16_t port) {
    return {.host = ipv4_host(127, 0, 0, 1), .port = port};
}

TEST(InboundConnections, AreLimitedForEachNetworkGroup) {
    InboundAddresses inbound;
    for (std::uint16_t i = 0; i < 4; ++i) {
        EXPECT_EQ(reason(test::address_in(7, i), inbound), "");
        (i % 2 == 0 ? inbound.greeting : inbound.connected).push_back(test::address_in(7, i));
    }
    EXPECT_EQ(reason(test::address_in(7, 4), inbound),
              "too many inbound connections from its network group; raise --inbound-per-group");
    EXPECT_EQ(reason(test::address_in(8, 0), inbound), "");
}

TEST(InboundConnections, AreNotLimitedByGroupOnThisMachine) {
    InboundAddresses inbound;
    for (std::uint16_t port = 0; port < 10; ++port)
        inbound.connected.push_back(on_this_machine(port));
    EXPECT_EQ(reason(on_this_machine(10), inbound), "");
}

TEST(InboundConnections, AreLimitedInTotal) {
    InboundAddresses inbound;
    for (std::uint32_t group = 0; group < 9; ++group)
        inbound.greeting.push_back(test::address_in(group, 0));
    for (std::uint32_t group = 9; group < 19; ++group)
        inbound.connected.push_back(test::address_in(group, 0));
    EXPECT_EQ(reason(test::address_in(50, 0), inbound), "");
    InboundAddresses greeting = inbound;
    greeting.greeting.push_back(test::address_in(19, 0));
    EXPECT_EQ(reason(test::address_in(50, 0), greeting), "too many handshakes in progress");
    inbound.connected.push_back(test::address_in(19, 0));
    EXPECT_EQ(reason(test::address_in(50, 0), inbound),
              "too many inbound connections; raise --inbound");
}

}  // namespace
}  // namespace bezant::node
