// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/ip/tcp.hpp>

#include "core/participant/addresses/network_address.hpp"

namespace bezant::system {

/// Convert between this program's addresses and those of Boost.Asio. An IPv4 address mapped into
/// IPv6, as a socket for both reports it, becomes an IPv4 address.
[[nodiscard]] boost::asio::ip::tcp::endpoint endpoint_of(const NetworkAddress& address);
[[nodiscard]] NetworkAddress address_of(const boost::asio::ip::tcp::endpoint& endpoint);

}  // namespace bezant::system
