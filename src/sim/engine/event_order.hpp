// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstdint>

#include "core/base/check.hpp"
#include "core/base/time.hpp"

namespace bezant::sim {

/// The kinds of events, in the order in which events of the same moment happen: first changes of
/// the world, then what participants learn of them, then messages, then local events.
enum class EventKind : std::uint8_t {
    fault,          ///< a fault of the scenario or of an attack
    chaos,          ///< the next random fault
    disk_synced,    ///< blocks that a participant wrote are safe on its disk
    reconnect,      ///< a link is tried again after a disconnection
    started,        ///< a participant starts
    connection,     ///< a participant learns that a connection begins or ends
    message,        ///< a message reaches a participant
    timer,          ///< a participant's timer fires
    mining_switch,  ///< a participant's miner is switched on or off
    nonce_found,    ///< a participant's miner finds a block by search
    block_granted,  ///< a participant's miner finds a block by a draw
    order,          ///< a participant's user orders a payment
    submission,     ///< a participant's user submits a transaction
    poke,           ///< an attack's actor acts
    work_done,      ///< a participant is no longer busy and takes the events that waited
    mining_slice,   ///< a miner searches its next nonces
    attack,         ///< an attack acts
    workload,       ///< the workload takes its next step
    dial,           ///< a participant's dial reaches the address, whether it answers or not
    dial_failed,    ///< a participant gives up a dial
    introduction,   ///< a participant's user tells it addresses of others
};

/// The position of an event in the total order: by time, kind, destination, source, and the
/// number of events that the source made before it. No two events have the same position.
class EventOrder {
public:
    static constexpr std::uint32_t end_max = (1U << 28U) - 1;

    EventOrder() = default;

    /// Times are not before 1970; source and destination are at most end_max.
    EventOrder(Time at, EventKind kind, std::uint32_t destination, std::uint32_t source,
               std::uint32_t sequence)
        : microseconds_(static_cast<std::uint64_t>(at.microseconds)),
          ends_(static_cast<std::uint64_t>(kind) << 56U |
                static_cast<std::uint64_t>(destination) << 28U | source),
          sequence_(sequence) {
        CHECK(at.microseconds >= 0, "events happen after 1970");
        CHECK(destination <= end_max && source <= end_max,
              "source and destination of events fit into 28 bits");
    }

    [[nodiscard]] Time at() const { return {static_cast<std::int64_t>(microseconds_)}; }
    [[nodiscard]] std::uint64_t microseconds() const { return microseconds_; }
    [[nodiscard]] EventKind kind() const { return static_cast<EventKind>(ends_ >> 56U); }
    [[nodiscard]] std::uint32_t destination() const {
        return static_cast<std::uint32_t>(ends_ >> 28U) & end_max;
    }
    [[nodiscard]] std::uint32_t source() const {
        return static_cast<std::uint32_t>(ends_) & end_max;
    }
    [[nodiscard]] std::uint32_t sequence() const { return sequence_; }
    /// Kind, destination and source in one number, which has the same order.
    [[nodiscard]] std::uint64_t ends() const { return ends_; }

    friend auto operator<=>(const EventOrder&, const EventOrder&) = default;

private:
    std::uint64_t microseconds_ = 0;
    std::uint64_t ends_ = 0;
    std::uint32_t sequence_ = 0;
};

}  // namespace bezant::sim
