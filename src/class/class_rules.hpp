// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/base/time.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant::web {

// What the teacher's program and the phones must agree on. docs/design/class.md describes the items
// that they send each other.

/// The number of a student in its class, in the order of joining.
using Seat = std::uint32_t;
/// Identifies a cable between two students. One that is plugged in again has another number.
using CableId = std::uint32_t;

/// Seats of a class. A student who is removed after the start keeps one.
inline constexpr Seat seats_max = 250;
/// Bytes of one WebSocket message. The longest item has 2,000 headers.
inline constexpr std::size_t frame_bytes_max = 524'288;
/// What each student has at the start, in the ledger and at the bank.
inline constexpr Amount first_money = bezants(10);
/// Hash rates are sent in attempts for this many seconds.
inline constexpr std::int64_t rate_seconds = 1'000;

/// Returns the rules of `./run` with smaller blocks, and a genesis block that gives each owner the
/// first money. Each phone calls this itself, so the teacher's program cannot choose other rules.
[[nodiscard]] Parameters class_parameters(std::string_view class_id, std::uint32_t time,
                                          std::span<const PublicKey> owners);

/// Returns what a phone signs to show that it has its key. No payment has such a hash.
[[nodiscard]] Hash256 joining_message(std::string_view challenge);

/// A rate limit: it allows `at_once` events in a burst, and then one in each interval.
class Budget {
public:
    Budget(std::int64_t at_once, Duration interval) : at_once_(at_once), interval_(interval) {}

    /// Returns false, and takes nothing, if less is left.
    [[nodiscard]] bool spend(Duration now, std::int64_t cost = 1) {
        const Duration full_at = std::max(full_at_, now) + interval_ * cost;
        if (full_at > now + interval_ * at_once_) return false;
        full_at_ = full_at;
        return true;
    }

private:
    std::int64_t at_once_;
    Duration interval_;
    Duration full_at_;
};

}  // namespace bezant::web
