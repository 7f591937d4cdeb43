// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/transaction.hpp"
#include "wallet/keys/keyring.hpp"

namespace bezant::keys {

// A payment without its signatures, with all that is needed to check and sign it. One machine
// prepares it, and another, which may be offline, signs it. See docs/spec/formats.md, "Unsigned
// payment".

/// The first eight bytes of the file, built like those of a ledger file.
inline constexpr std::array<Byte, 8> unsigned_payment_magic{0x89, 'B',  'Z',  'U',
                                                            '\r', '\n', 0x1a, '\n'};
inline constexpr std::uint32_t unsigned_payment_version = 1;

/// A payment to be signed.
struct UnsignedPayment {
    BlockHash genesis;          ///< of the network
    Transaction transaction;    ///< missing signatures are zeros
    std::vector<Output> spent;  ///< the coins of the inputs, in order

    friend bool operator==(const UnsignedPayment&, const UnsignedPayment&) = default;
};

/// A coin to be spent by a payment.
struct SpentCoin {
    OutPoint coin;
    Output output;
};

/// Prepares a payment that spends these coins, at least one, and creates these outputs, in this
/// order. The keyring must know the owner of each coin, but may be locked.
[[nodiscard]] UnsignedPayment prepare_payment(std::span<const SpentCoin> coins,
                                              std::vector<Output> outputs, const Keyring& keyring,
                                              const BlockHash& genesis);

/// Returns the value of the coins minus that of the outputs. Returns nothing if it is negative, or
/// if a sum does not fit into 64 bits. Check this before signing.
[[nodiscard]] std::optional<Amount> fee_of(const UnsignedPayment& payment);

/// Writes a payment, which must have one coin for each input, at least one input, and must not be a
/// coinbase.
void encode(Encoder& out, const UnsignedPayment& payment);
[[nodiscard]] Result<UnsignedPayment, DecodeError> unsigned_payment_from_bytes(ByteView bytes);

/// Writes a payment in hexadecimal, and reads it. Reading ignores white space, because line breaks
/// may be added on the way.
[[nodiscard]] std::string to_hex_text(const UnsignedPayment& payment);
[[nodiscard]] Result<UnsignedPayment, DecodeError> unsigned_payment_from_text(
    std::string_view text);

}  // namespace bezant::keys
