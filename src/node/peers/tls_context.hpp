// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <functional>
#include <optional>
#include <vector>

#include "core/crypto/ed25519.hpp"

namespace bezant::node {

using TlsStream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;

/// The encryption between nodes: TLS 1.3 only, without session resumption or certificate
/// authorities. Each side shows a self-made certificate, whose Ed25519 key is its identity
/// (docs/formats.md, "Frames"). Only this class uses OpenSSL.
class TlsContext {
public:
    using Refused = std::function<void(const PublicKey&)>;

    /// If `allowed` is given, the handshake fails with every peer whose key is not in it, and
    /// `refused` is told the key.
    TlsContext(const SecretSeed& key, std::optional<std::vector<PublicKey>> allowed,
               Refused refused = {});
    TlsContext(const TlsContext&) = delete;
    TlsContext& operator=(const TlsContext&) = delete;
    ~TlsContext() = default;

    [[nodiscard]] const PublicKey& identity() const { return identity_; }
    /// Returns a stream on this socket, before its handshake. The context must outlive it.
    [[nodiscard]] TlsStream stream(boost::asio::ip::tcp::socket socket);

    [[nodiscard]] bool allows(const PublicKey& key) const;

private:
    void set_certificate(const SecretSeed& key);
    void require_newest_version();
    void check_certificates();

    PublicKey identity_;
    std::optional<std::vector<PublicKey>> allowed_;
    Refused refused_;
    boost::asio::ssl::context context_;
};

/// Returns the key that the peer has proved to own in the handshake, or nothing if the peer is not
/// a Bezant node.
[[nodiscard]] std::optional<PublicKey> peer_identity(TlsStream& stream);

}  // namespace bezant::node
