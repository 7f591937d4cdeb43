// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/crypto/ed25519.hpp"
#include "core/ledger/certificate.hpp"

namespace bezant {

/// Stands for one key's server at one URL.
using ServerId = std::uint64_t;

/// A key's signed word on where its node serves light wallets. Anybody can make a key, so only a
/// signer's notice says that the server is the club's.
struct ServerNotice {
    static constexpr std::size_t url_bytes_max = 300;

    PublicKey key;
    std::uint64_t number = 0;  ///< a notice replaces those of its key with lower numbers
    /// Printable ASCII without spaces, and not checked further. Empty if the node serves no
    /// wallets.
    std::string url{};
    Signature signature{};

    [[nodiscard]] static ServerNotice signed_by(const Signer& key, const BlockHash& genesis,
                                                std::uint64_t number, std::string url);
    /// Verifies the signature, for the network with this genesis block.
    [[nodiscard]] bool is_valid(const BlockHash& genesis) const;
    [[nodiscard]] ServerId id() const;
    /// Whether a text may be the member `url`.
    [[nodiscard]] static bool fits(std::string_view url);

    friend bool operator==(const ServerNotice&, const ServerNotice&) = default;
};

/// From where a URL can lead to its server, as far as its host tells.
enum class UrlReach : std::uint8_t {
    machine,  ///< loopback
    network,  ///< a private address, or a name that no public DNS has
    internet,
};

/// Returns a URL's host without its port. An IPv6 address keeps its brackets.
[[nodiscard]] std::string_view host_of_url(std::string_view url);
[[nodiscard]] UrlReach reach_of_url(std::string_view url);
[[nodiscard]] bool has_tls(std::string_view url);
/// Whether all who can open a page may ask this server from it. A browser lets a page with TLS ask
/// only servers with TLS, and a public page no private address.
[[nodiscard]] bool may_ask_from(std::string_view page, std::string_view server);

void encode(Encoder& out, const ServerNotice& notice);
[[nodiscard]] ServerNotice decode_server_notice(Decoder& in);

}  // namespace bezant
