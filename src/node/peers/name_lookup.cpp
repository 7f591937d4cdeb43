// SPDX-License-Identifier: Apache-2.0
#include "node/peers/name_lookup.hpp"

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <future>
#include <thread>

#include "system/http/endpoint.hpp"

namespace bezant::node {

namespace {

using FoundAddresses = Result<std::vector<NetworkAddress>>;

FoundAddresses ask_system(const PeerName& name) {
    boost::asio::io_context loop;
    boost::asio::ip::tcp::resolver resolver{loop};
    boost::system::error_code failure;
    std::vector<NetworkAddress> addresses;
    for (const auto& entry : resolver.resolve(name.host(), "", failure))
        addresses.push_back({system::address_of(entry.endpoint()).host, name.port()});
    if (!addresses.empty()) return addresses;
    return unexpected{environment_error("its name is not known; check the name, and DNS")};
}

// A lookup cannot be cancelled, and may take half a minute. Asio does one at a time, and waits for
// it when the node stops. So each has a thread for which nobody waits.
std::future<FoundAddresses> begin_lookup(const PeerName& name) {
    std::packaged_task<FoundAddresses()> lookup{[name] { return ask_system(name); }};
    auto answer = lookup.get_future();
    std::thread{std::move(lookup)}.detach();
    return answer;
}

}  // namespace

// NOLINTNEXTLINE(performance-unnecessary-value-param): it lives in the coroutine's frame
Task<Result<std::vector<NetworkAddress>>> look_up(PeerName name) {
    if (name.address()) co_return std::vector<NetworkAddress>(1, *name.address());
    auto answer = begin_lookup(name);
    boost::asio::steady_timer timer{co_await boost::asio::this_coro::executor};
    while (answer.wait_for(std::chrono::seconds{0}) != std::future_status::ready) {
        timer.expires_after(std::chrono::milliseconds{10});
        co_await timer.async_wait(boost::asio::as_tuple(boost::asio::use_awaitable));
    }
    co_return answer.get();
}

}  // namespace bezant::node
