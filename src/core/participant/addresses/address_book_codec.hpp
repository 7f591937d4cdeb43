// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/ledger/codec.hpp"
#include "core/participant/addresses/address_book.hpp"

namespace bezant {

/// What a participant remembers about its peers after a restart.
struct RememberedPeers {
    AddressBook book;
    /// The addresses to dial before all others (core/participant/peers/outbound.hpp).
    std::vector<NetworkAddress> anchors;
};

/// Encodes the file described in docs/spec/formats.md, "Address book". At most anchors_max anchors.
[[nodiscard]] Bytes encode_address_book(const AddressBook& book,
                                        std::span<const NetworkAddress> anchors);

/// Decodes the file, for a book of these sizes. If anything in it is invalid, the whole file is
/// refused. The caller should then start with an empty book and a new secret.
[[nodiscard]] Result<RememberedPeers, DecodeError> decode_address_book(
    ByteView file, const AddressBookLimits& limits, AddressRealm realm);

}  // namespace bezant
