// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/participant/addresses/address_buckets.hpp"

namespace bezant::sim {

// What an attacker can achieve in a participant's address book and slots, by the rules of its
// buckets (core/participant/addresses/address_buckets.hpp; Heilman et al. 2015, section 4). These
// results are only reported; they influence no run.

/// Returns how many buckets of the new table an attacker is expected to reach that sends addresses
/// in g groups, from g groups. Addresses from one group go into
///
///     k = s (1 - (1 - 1/s)^g)
///
/// of its s buckets, and those from all groups into B (1 - (1 - 1/B)^(g k)) of the table's B
/// buckets.
[[nodiscard]] double buckets_in_reach(const AddressBookLimits& limits, std::uint32_t groups);

/// Returns the chance that all slots are the attacker's. An address drawn from the book is the
/// attacker's with chance a. The slots before `first` are filled with its addresses already, and no
/// two slots may have addresses of one of its g groups. The chance is the product of
///
///     a (1 - i/g) / (a (1 - i/g) + 1 - a)    for i = first … slots - 1
[[nodiscard]] double all_slots_odds(double share, std::size_t slots, std::uint32_t groups,
                                    std::size_t first);

}  // namespace bezant::sim
