// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>

#include "sim/observer.hpp"

namespace bezant::sim {

/// What reaches a participant that relays blocks, in the order in which events of the same moment
/// happen.
enum class RelayEventKind : std::uint8_t {
    moment,       ///< no event: marks the time at which the engine is to stop
    announced,    ///< a peer announces a block
    asked,        ///< a peer requests a block
    asked_again,  ///< a peer requests payments that it lacks of a compact block
    compact,      ///< a compact block arrives
    whole,        ///< a full block arrives, or the missing payments of a compact one
    pushed,       ///< a full or compact block arrives unasked
};

/// An event in 16 bytes. These are also its position in the total order: by time, kind, block,
/// destination and source.
class RelayEvent {
public:
    static constexpr unsigned slot_bits = 13;  ///< for the slot of a block under way
    static constexpr unsigned end_bits = 24;   ///< for the number of a participant
    static constexpr std::size_t slots_max = std::size_t{1} << slot_bits;

    RelayEvent() = default;
    RelayEvent(std::uint64_t at_us, RelayEventKind kind, std::uint32_t block_slot, ParticipantId to,
               ParticipantId from)
        : at_us_(at_us),
          what_(static_cast<std::uint64_t>(kind) << (slot_bits + 2 * end_bits) |
                static_cast<std::uint64_t>(block_slot) << (2 * end_bits) |
                static_cast<std::uint64_t>(to) << end_bits | from) {}

    [[nodiscard]] std::uint64_t microseconds() const { return at_us_; }
    [[nodiscard]] std::uint64_t what() const { return what_; }
    [[nodiscard]] RelayEventKind kind() const {
        return static_cast<RelayEventKind>(what_ >> (slot_bits + 2 * end_bits));
    }
    [[nodiscard]] std::uint32_t block_slot() const {
        return static_cast<std::uint32_t>(what_ >> (2 * end_bits)) & ((1U << slot_bits) - 1);
    }
    [[nodiscard]] ParticipantId to() const { return end(what_ >> end_bits); }
    [[nodiscard]] ParticipantId from() const { return end(what_); }

    friend auto operator<=>(const RelayEvent&, const RelayEvent&) = default;

private:
    static ParticipantId end(std::uint64_t bits) {
        return static_cast<ParticipantId>(bits) & ((1U << end_bits) - 1);
    }

    std::uint64_t at_us_ = 0;
    std::uint64_t what_ = 0;
};

}  // namespace bezant::sim
