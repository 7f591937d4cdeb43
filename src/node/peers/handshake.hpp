// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "node/peers/refusals.hpp"
#include "node/peers/tls_context.hpp"
#include "node/spawn.hpp"

namespace bezant::node {

/// An encrypted stream after its handshake, and the peer's key.
struct OpenStream {
    TlsStream stream;
    PublicKey identity;
    std::uint64_t serial =
        0;  ///< of its certificate; a node of a signed network draws it at each start
};

/// An open stream, or why the handshake failed, for the log. The reason never contains text that
/// the peer sent.
using Handshake = Result<OpenStream, CloseReason>;
/// Performs the handshake on a connected socket. `outbound` is true on the side that opened the
/// connection. The context must outlive the stream.
[[nodiscard]] Task<Handshake> shake_hands(TlsContext& context, boost::asio::ip::tcp::socket socket,
                                          bool outbound, Duration limit);

/// Connects to an address and performs the handshake, each within its time limit.
[[nodiscard]] Task<Handshake> dial(TlsContext& context, boost::asio::ip::tcp::endpoint endpoint,
                                   Duration connect_limit, Duration handshake_limit);

}  // namespace bezant::node
