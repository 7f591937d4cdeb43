// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/crypto/ed25519.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant::keys {

/// Proves that the owner of a key wrote a text, on one network. It says nothing about the time or
/// about coins. See docs/spec/formats.md, "Signed message".
struct MessageProof {
    PublicKey public_key;
    Signature signature;

    friend bool operator==(const MessageProof&, const MessageProof&) = default;
};

/// Returns the hash that is signed. Its tag distinguishes it from that of any payment.
[[nodiscard]] Hash256 message_hash(std::string_view message, const BlockHash& genesis);

[[nodiscard]] MessageProof sign_message(const SigningKey& key, std::string_view message,
                                        const BlockHash& genesis);

/// Returns whether this owner's key signed exactly this message.
[[nodiscard]] bool is_signed_by(const PublicKeyHash& owner, std::string_view message,
                                const BlockHash& genesis, const MessageProof& proof);

/// Writes a proof as 192 hexadecimal digits, and reads it. Reading returns nothing for other text.
[[nodiscard]] std::string to_hex_text(const MessageProof& proof);
[[nodiscard]] std::optional<MessageProof> message_proof_from_text(std::string_view text);

}  // namespace bezant::keys
