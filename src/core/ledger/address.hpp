// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/ledger/identifiers.hpp"
#include "core/ledger/parameters.hpp"
#include "core/ledger/reference.hpp"

namespace bezant {

/// Where money is to go. On a network with a currency, it may also say what the money is for.
struct Address {
    PublicKeyHash owner;
    PaymentTopic topic{};

    [[nodiscard]] bool has_topic() const { return topic != PaymentTopic{}; }

    /// Returns 32 bytes that name the address in maps and records: its owner, whose second half the
    /// topic replaces if there is one.
    [[nodiscard]] PublicKeyHash key() const;

    friend auto operator<=>(const Address&, const Address&) = default;
};

/// With a longer prefix, an address with a topic would exceed the 90 characters of Bech32m.
inline constexpr std::size_t topic_prefix_bytes_max = 5;

/// Returns the address that an output pays, with the topic of the first reference after it.
[[nodiscard]] Address address_paid_by(const Transaction& transaction, std::size_t output);

/// Why a text is not an address, in the order of the checks.
enum class AddressReason : std::uint8_t {
    not_bech32m,      ///< mistyped: the form or the checksum is wrong
    other_network,    ///< valid, but with another network's prefix
    unknown_version,  ///< of a later or non-existent version
    wrong_length,     ///< the data is not what its version has
};

struct AddressError {
    AddressReason reason{};
    std::string text;  ///< describes the error for the person who typed, without a full stop
};

/// Returns the address of an owner on the network with this address prefix. It is Bech32m (BIP 350)
/// of a group of five bits that holds the version, 0, followed by the hash. With a prefix of p
/// characters it is p + 60 characters long.
[[nodiscard]] std::string address_of(const PublicKeyHash& owner, std::string_view prefix);

/// Does the same for an address without a topic. One with a topic has version 1, and its 16 bytes
/// follow the hash.
[[nodiscard]] std::string address_of(const Address& address, std::string_view prefix);

/// Reads an address of version 0 or 1. Only a network with a currency can pay the latter.
[[nodiscard]] Result<Address, AddressError> address_from_text(std::string_view text,
                                                              std::string_view prefix);

/// Returns what a text has before its last 1, which is the prefix if it is an address. The result
/// is in lower case, so that `address_from_text` accepts an address in capitals with it.
[[nodiscard]] std::string prefix_of_address(std::string_view text);

/// Reads an address that this network can pay.
[[nodiscard]] Result<Address, AddressError> address_on(const Parameters& network,
                                                       std::string_view text);

/// Returns the owner that an address of version 0 names. It refuses a topic, which would be lost.
[[nodiscard]] Result<PublicKeyHash, AddressError> owner_of_address(std::string_view address,
                                                                   std::string_view prefix);

}  // namespace bezant
