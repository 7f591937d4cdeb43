// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "core/base/time.hpp"
#include "core/participant/addresses/network_address.hpp"

namespace bezant {

/// How many slots one address can have in the new table; Bitcoin Core's
/// ADDRMAN_NEW_BUCKETS_PER_ADDRESS. An address that many sources send is thus up to this many times
/// as likely to be dialled.
inline constexpr std::size_t new_slots_max = 8;

/// What an address book stores about an address. Times are in whole seconds since 1970, as on the
/// wire and on disk; 0 means never.
struct KnownAddress {
    NetworkAddress address;
    NetworkAddress source;             ///< which peer sent it first
    std::uint32_t heard_at = 0;        ///< when it was last up, as far as we know
    std::uint32_t tried_at = 0;        ///< when we last dialled it
    std::uint32_t failed_at = 0;       ///< when a failure was last counted
    std::uint32_t succeeded_at = 0;    ///< when it last answered a dial
    std::uint32_t failures = 0;        ///< counted since then
    bool tried = false;                ///< whether it is in the tried table
    std::uint8_t new_place_count = 0;  ///< how many of `new_places` are in use
    std::array<std::uint32_t, new_slots_max> new_places{};  ///< its slots in the new table

    [[nodiscard]] std::span<const std::uint32_t> places() const {
        return std::span{new_places}.first(new_place_count);
    }
    [[nodiscard]] bool is_kept() const { return tried || new_place_count != 0; }
    void add_place(std::uint32_t slot) { new_places[new_place_count++] = slot; }
    void remove_place(std::uint32_t slot);
};

/// Converts a time to whole seconds, limited to what the wire can hold.
[[nodiscard]] std::uint32_t seconds_of(Time moment);

/// Negative if the moment is in the future.
[[nodiscard]] constexpr std::int64_t seconds_since(std::uint32_t moment, std::uint32_t now) {
    return std::int64_t{now} - std::int64_t{moment};
}

/// Whether an address is not worth its slot (Bitcoin Core's AddrInfo::IsTerrible): it was not up
/// for 30 days, has a time in the future, failed three times and never answered, or failed ten
/// times since it last answered more than a week ago. An address dialled in the last minute
/// is never terrible.
[[nodiscard]] bool is_terrible(const KnownAddress& known, std::uint32_t now);

/// Returns the chance that the address is dialled, relative to others, in units of 2^-30 (Bitcoin
/// Core's AddrInfo::GetChance): a hundredth if it was dialled in the last ten minutes, and two
/// thirds for each failure, up to eight.
inline constexpr unsigned chance_bits = 30;
[[nodiscard]] std::uint64_t chance_of(const KnownAddress& known, std::uint32_t now);

}  // namespace bezant
