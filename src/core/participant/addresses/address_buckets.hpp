// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/crypto/hash.hpp"
#include "core/participant/addresses/network_address.hpp"

namespace bezant {

/// A secret of one participant. Without it, nobody can predict which addresses displace each other,
/// or which ones are dialled.
struct AddressSecretTag;
using AddressSecret = FixedBytes<AddressSecretTag, 32>;

/// Sizes of an address book, none of them 0. The defaults are Bitcoin Core's; smaller ones are for
/// tests and simulations.
struct AddressBookLimits {
    std::uint32_t new_buckets = 1'024;
    std::uint32_t tried_buckets = 256;
    std::uint32_t bucket_places = 64;  ///< slots in each bucket
    std::uint32_t new_buckets_per_source_group = 64;
    std::uint32_t tried_buckets_per_group = 8;
    std::uint32_t collisions_max = 10;  ///< addresses that may wait for a slot in the tried table

    [[nodiscard]] constexpr std::size_t new_places() const {
        return std::size_t{new_buckets} * bucket_places;
    }
    [[nodiscard]] constexpr std::size_t tried_places() const {
        return std::size_t{tried_buckets} * bucket_places;
    }
};

/// Computes where each address may be stored, by hashes with the secret (Heilman et al. 2015,
/// section 2.2; Bitcoin Core's AddrInfo). A slot is the bucket's number times bucket_places, plus
/// a position in the bucket. An address has one position in each bucket.
///
/// - New table: the addresses sent by one group of sources fall into at most
/// new_buckets_per_source_group buckets, and those of them in one group into a single bucket.
/// - Tried table: the addresses of one group fall into at most tried_buckets_per_group buckets.
///
/// So an attacker with few groups can fill little of the book, however many addresses it has in
/// them.
class AddressBuckets {
public:
    AddressBuckets(const AddressSecret& secret, const AddressBookLimits& limits);

    [[nodiscard]] std::uint32_t new_slot(const NetworkAddress& address,
                                         const NetworkAddress& source) const;
    [[nodiscard]] std::uint32_t tried_slot(const NetworkAddress& address) const;
    /// Returns the address's slot in this bucket of the new table.
    [[nodiscard]] std::uint32_t slot_in_new(std::uint32_t bucket,
                                            const NetworkAddress& address) const;

private:
    enum class Purpose : std::uint8_t;

    [[nodiscard]] Sha256 hasher(Purpose purpose) const;

    AddressBookLimits limits_;
    Sha256 keyed_;
};

}  // namespace bezant
