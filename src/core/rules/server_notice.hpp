// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/crypto/ed25519.hpp"
#include "core/ledger/certificate.hpp"

namespace bezant {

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
    /// Whether a text may be the member `url`.
    [[nodiscard]] static bool fits(std::string_view url);

    friend bool operator==(const ServerNotice&, const ServerNotice&) = default;
};

void encode(Encoder& out, const ServerNotice& notice);
[[nodiscard]] ServerNotice decode_server_notice(Decoder& in);

}  // namespace bezant
