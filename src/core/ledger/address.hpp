// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant {

/// Why a text is not an address, in the order of the checks.
enum class AddressReason : std::uint8_t {
    not_bech32m,      ///< mistyped: the form or the checksum is wrong
    other_network,    ///< valid, but with another network's prefix
    unknown_version,  ///< of a later or non-existent version
    wrong_length,     ///< the data is not a hash of 32 bytes
};

struct AddressError {
    AddressReason reason{};
    std::string text;  ///< describes the error for the person who typed, without a full stop
};

/// Returns the address of an owner on the network with this address prefix. It is Bech32m (BIP 350)
/// of a group of five bits that holds the version, 0, followed by the hash. With a prefix of p
/// characters it is p + 60 characters long.
[[nodiscard]] std::string address_of(const PublicKeyHash& owner, std::string_view prefix);

/// Returns the owner that an address of this network names.
[[nodiscard]] Result<PublicKeyHash, AddressError> owner_of_address(std::string_view address,
                                                                   std::string_view prefix);

}  // namespace bezant
