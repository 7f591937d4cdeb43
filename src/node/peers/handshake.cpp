// SPDX-License-Identifier: Apache-2.0
#include "node/peers/handshake.hpp"

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace bezant::node {

using boost::asio::as_tuple;
using boost::asio::use_awaitable;
using boost::asio::ip::tcp;

namespace {

/// Limit on unsent bytes in the system's buffer. Messages there cannot be overtaken any more
/// (SendQueue), and without a limit it holds megabytes.
[[maybe_unused]] constexpr int unsent_bytes_max = 131'072;

/// Sets this limit if the system supports it. Otherwise payments delay blocks for longer.
void bound_unsent_bytes([[maybe_unused]] tcp::socket& socket) {
#ifdef TCP_NOTSENT_LOWAT
    (void)::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes_max,
                       sizeof(unsent_bytes_max));
#endif
}

CloseReason failure_to_connect(const boost::system::error_code& failure) {
    namespace error = boost::asio::error;
    if (failure == error::connection_refused)
        return {"nothing listens there; check the port, and that its node runs"};
    if (failure == error::operation_aborted || failure == error::timed_out)
        return {"it does not answer; check the address, and firewalls"};
    if (failure == error::network_unreachable || failure == error::host_unreachable)
        return {"there is no route to it; check the address"};
    return {failure.message()};
}

CloseReason failure_to_greet(const boost::system::error_code& failure) {
    // A node checks our key only after our part of the handshake has ended.
    const auto refusal = refusal_in(failure);
    if (refusal && refusal->kind == CloseReason::Kind::refused) return *refusal;
    return {"it is no node of Bezant, it has banned this host, or --allow-peer lacks a key (" +
            failure.message() + ")"};
}

}  // namespace

Task<Handshake> shake_hands(TlsContext& context, tcp::socket socket, bool outbound,
                            Duration limit) {
    boost::system::error_code ignored;
    socket.set_option(tcp::no_delay{true}, ignored);
    bound_unsent_bytes(socket);
    TlsStream stream = context.stream(std::move(socket));
    const auto role = outbound ? TlsStream::client : TlsStream::server;
    {
        const Deadline deadline{stream.next_layer(), limit};
        const auto [failure] = co_await stream.async_handshake(role, as_tuple(use_awaitable));
        if (failure) co_return unexpected{failure_to_greet(failure)};
    }
    const auto identity = peer_identity(stream);
    if (!identity) co_return unexpected{CloseReason{"it does not speak Bezant's protocol"}};
    if (*identity == context.identity()) {
        co_return unexpected{
            context.is_own_connection(stream, outbound)
                ? CloseReason{"it is this node", CloseReason::Kind::own_node}
                : CloseReason{std::string{is_a_copy}, CloseReason::Kind::copied_key}};
    }
    const std::uint64_t serial = peer_serial(stream);
    co_return OpenStream{.stream = std::move(stream), .identity = *identity, .serial = serial};
}

Task<Handshake> dial(TlsContext& context, tcp::endpoint endpoint, Duration connect_limit,
                     Duration handshake_limit) {
    tcp::socket socket{co_await boost::asio::this_coro::executor};
    {
        const Deadline deadline{socket, connect_limit};
        const auto [failure] = co_await socket.async_connect(endpoint, as_tuple(use_awaitable));
        if (failure) co_return unexpected{failure_to_connect(failure)};
    }
    co_return co_await shake_hands(context, std::move(socket), true, handshake_limit);
}

}  // namespace bezant::node
