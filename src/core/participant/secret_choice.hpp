// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/bytes.hpp"
#include "core/crypto/hash.hpp"
#include "core/participant/addresses/address_buckets.hpp"

namespace bezant {

enum class SecretPurpose : std::uint8_t {
    random_choices,  ///< seed of the draws about addresses
    kept_group,      ///< which groups of inbound peers are protected from eviction
    address_relay,   ///< which peers are told of an address today
    shown_numbers,   ///< nonces that strangers see
};

/// Returns a number that depends only on the arguments, and that nobody can predict without the
/// secret.
[[nodiscard]] inline std::uint64_t secret_choice(const AddressSecret& secret, SecretPurpose purpose,
                                                 ByteView things) {
    const Byte kind = static_cast<Byte>(purpose);
    const Hash256 hash = tagged_hasher("bezant/secret-choice")
                             .update(secret.view())
                             .update({&kind, 1})
                             .update(things)
                             .finish();
    std::uint64_t number = 0;
    for (std::size_t i = 0; i < sizeof(number); ++i) number = number << 8U | hash.bytes[i];
    return number;
}

}  // namespace bezant
