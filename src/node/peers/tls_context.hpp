// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <functional>
#include <optional>
#include <vector>

#include <deque>
#include "core/crypto/ed25519.hpp"
#include "core/crypto/hash.hpp"
#include "node/peers/refusals.hpp"

namespace bezant::node {

using TlsStream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;

/// The encryption between nodes: TLS 1.3 only, without session resumption or certificate
/// authorities. Each side shows a self-made certificate, whose Ed25519 key is its identity
/// (docs/spec/formats.md, "Frames"). Only this class uses OpenSSL.
class TlsContext {
public:
    using Refused = std::function<void(const PublicKey&)>;

    /// If `allowed` is given, the handshake fails with every peer whose key is not in it, and
    /// `refused` is told the key. The certificate has this serial number.
    TlsContext(const SecretSeed& key, std::optional<std::vector<PublicKey>> allowed,
               Refused refused = {}, std::uint64_t serial = 1);
    TlsContext(const TlsContext&) = delete;
    TlsContext& operator=(const TlsContext&) = delete;
    ~TlsContext() = default;

    [[nodiscard]] const PublicKey& identity() const { return identity_; }
    /// Returns a stream on this socket, before its handshake. The context must outlive it.
    [[nodiscard]] TlsStream stream(boost::asio::ip::tcp::socket socket);

    [[nodiscard]] bool allows(const PublicKey& key) const;

    /// Remembers the random number of a caller's hello, for `is_own_connection`.
    void note_caller(const SSL* session);
    /// Whether a peer with this node's key is this node, and not a copy of it. Each end asks once,
    /// when its handshake has ended; the caller's ends first. A stranger can mislead that, unless
    /// the serial number is not 1, and so was drawn for this run.
    [[nodiscard]] bool is_own_connection(TlsStream& stream, bool outbound);

private:
    void set_certificate(const SecretSeed& key, std::uint64_t serial);
    void require_newest_version();
    void check_certificates();

    PublicKey identity_;
    std::optional<std::vector<PublicKey>> allowed_;
    Refused refused_;
    std::uint64_t serial_;
    std::deque<Hash256> callers_;  ///< the latest, without those that were this node
    boost::asio::ssl::context context_;
};

/// Returns the key that the peer has proved to own in the handshake, or nothing if the peer is not
/// a Bezant node.
[[nodiscard]] std::optional<PublicKey> peer_identity(TlsStream& stream);
/// Returns the serial number of that peer's certificate, or 0 if it is no u64.
[[nodiscard]] std::uint64_t peer_serial(TlsStream& stream);

/// Returns why a peer has refused this node, if the failure is an alert that says so.
[[nodiscard]] std::optional<CloseReason> refusal_in(const boost::system::error_code& failure);

/// Sends a fatal alert in place of a handshake. It does not wait.
void send_alert(boost::asio::ip::tcp::socket& socket, std::uint8_t alert);

}  // namespace bezant::node
