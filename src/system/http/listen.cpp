// SPDX-License-Identifier: Apache-2.0
#include "system/http/listen.hpp"

#include <algorithm>
#include <boost/asio/ip/v6_only.hpp>

#include "system/http/endpoint.hpp"

namespace bezant::system {

using boost::asio::ip::tcp;

Result<tcp::acceptor> open_acceptor(const boost::asio::any_io_executor& executor,
                                    const NetworkAddress& address, DualStack dual_stack) {
    const tcp::endpoint endpoint = endpoint_of(address);
    tcp::acceptor acceptor{executor};
    boost::system::error_code error;
    acceptor.open(endpoint.protocol(), error);
    if (!error) acceptor.set_option(tcp::acceptor::reuse_address{needs_address_reuse()}, error);
    if (!error && endpoint.address().is_v6() && dual_stack == DualStack::off)
        acceptor.set_option(boost::asio::ip::v6_only{true}, error);
    if (!error) acceptor.bind(endpoint, error);
    if (!error) acceptor.listen(tcp::acceptor::max_listen_connections, error);
    if (error)
        return unexpected{
            environment_error("cannot listen at " + to_text(address) + ": " + error.message())};
    return acceptor;
}

Result<std::unique_ptr<tcp::acceptor>> listen_in_clear(boost::asio::io_context& loop,
                                                       const NetworkAddress& address,
                                                       bool allow_remote) {
    if (!is_loopback(address.host) && !allow_remote)
        return unexpected{
            environment_error("remote access is not enabled for " + to_text(address))};
    auto acceptor = open_acceptor(loop.get_executor(), address, DualStack::system_default);
    if (!acceptor) return unexpected{std::move(acceptor.error())};
    return std::make_unique<tcp::acceptor>(*std::move(acceptor));
}

bool has_ipv6() {
    boost::asio::io_context loop;
    return open_acceptor(loop.get_executor(), {.host = Host{}, .port = 0}, DualStack::off)
        .has_value();
}

}  // namespace bezant::system
