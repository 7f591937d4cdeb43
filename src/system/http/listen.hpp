// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <memory>
#include <string>

#include "core/base/result.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "system/os/machine.hpp"

namespace bezant::system {

/// Whether a socket that listens at `[::]` accepts IPv4 connections, too.
enum class DualStack : std::uint8_t {
    off,             ///< another socket can listen at `0.0.0.0` with the same port
    system_default,  ///< on Linux it accepts them, unless `net.ipv6.bindv6only` is set
};

/// Opens a socket that listens at this address. Port 0 takes a free port. The error names the
/// address.
[[nodiscard]] Result<boost::asio::ip::tcp::acceptor> open_acceptor(
    const boost::asio::any_io_executor& executor, const NetworkAddress& address,
    DualStack dual_stack);

/// Opens a listening socket for a service without encryption. An address that other machines can
/// reach is refused unless `allow_remote` is set. `[::]` alone serves IPv4 and IPv6.
[[nodiscard]] Result<std::unique_ptr<boost::asio::ip::tcp::acceptor>> listen_in_clear(
    boost::asio::io_context& loop, const NetworkAddress& address, bool allow_remote);

/// Whether this machine can listen at addresses of IPv6.
[[nodiscard]] bool has_ipv6();

}  // namespace bezant::system
