// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <variant>

#include "core/participant/addresses/network_address.hpp"
#include "core/participant/event.hpp"
#include "sim/engine/event_order.hpp"
#include "sim/links/open_connections.hpp"

namespace bezant::sim {

/// Counts how often a participant has been started. An event that was meant for an earlier start is
/// dropped.
using Incarnation = std::uint32_t;

// The content of each type of event. Events for participants hold the Event that the participant is
// given, and the data that decides whether the event still reaches it.

/// A user's request to a participant, or a switch of its miner. It reaches the participant if it
/// runs then, also after a restart.
struct UserRequest {
    Event event;
};

/// An event that is meant only for the participant's present start: `started`,
/// `dial_failed` or `introduction`.
struct LocalEvent {
    Event event;
    Incarnation incarnation = 0;
};

/// A connection begins or ends. The event is a PeerConnected or a PeerDisconnected.
struct ConnectionChange {
    Event event;
    Incarnation incarnation = 0;
    bool closes_end = false;  ///< the peer disconnected: this end closes when the event arrives
};

/// A message arrives. The event is a MessageArrived; it is dropped if the connection has ended.
struct Delivery {
    Event event;
    std::uint32_t bytes = 0;
    bool is_awaited = false;  ///< the world is not quiet before the message has been handled
};

/// A miner finds a block. The event is a NonceFound or a BlockGranted, and Mining::claim decides
/// whether it still counts.
struct MiningSuccess {
    Event event;
    std::uint64_t search = 0;  ///< the number of the search, or of the draw, that found it
};

/// An attack's actor acts (Actor::poked).
struct Poke {
    std::uint64_t tag = 0;
};

/// The first `blocks` that a participant has written are safe on its disk.
struct DiskSynced {
    Incarnation incarnation = 0;
    std::uint32_t blocks = 0;
};

/// A participant's dial reaches the address, or finds that nobody answers there.
struct DialArrival {
    NetworkAddress address;
    Incarnation incarnation = 0;
};

/// A participant has finished its work and takes the events that waited.
struct WorkDone {
    Incarnation incarnation = 0;
};

/// A miner searches its next nonces.
struct SearchSlice {
    std::uint64_t search = 0;  ///< the number of the search
};

/// A link whose connection was given up is tried again.
struct LinkRetry {
    OpenConnections::EdgeIndex link = 0;
};

/// A fault of the scenario, or of an attack, strikes; or its duration is over.
struct FaultDue {
    static constexpr EventKind kind = EventKind::fault;
    std::size_t fault = 0;  ///< as Faults counts them
    bool is_end = false;
};

/// A user does what the scenario says.
struct ActionDue {
    static constexpr EventKind kind = EventKind::workload;
    std::size_t action = 0;  ///< its index in the scenario
};

/// Hash rates change as the scenario says.
struct HashRateDue {
    static constexpr EventKind kind = EventKind::workload;
    std::size_t change = 0;  ///< its index in the scenario
};

/// The next random fault strikes.
struct ChaosDue {
    static constexpr EventKind kind = EventKind::chaos;
};

/// The attack acts (Attack::woken).
struct AttackDue {
    static constexpr EventKind kind = EventKind::attack;
    std::uint64_t tag = 0;
};

/// The workload takes its next step.
struct WorkloadDue {
    static constexpr EventKind kind = EventKind::workload;
    std::uint64_t step = 0;  ///< the workload's own number for it
};

/// The world stops for its caller (World::run_for).
struct PauseDue {
    static constexpr EventKind kind = EventKind::workload;
    std::uint64_t number = 0;
};

/// An event that no participant is given, and that the engine does not handle itself.
using WorldEvent =
    std::variant<FaultDue, ChaosDue, AttackDue, WorkloadDue, ActionDue, HashRateDue, PauseDue>;

using EventContent =
    std::variant<UserRequest, LocalEvent, ConnectionChange, Delivery, MiningSuccess, Poke,
                 DiskSynced, DialArrival, WorkDone, SearchSlice, LinkRetry, WorldEvent>;

/// Whether the content holds what a participant is given.
template <class Content>
concept HoldsEvent = requires(const Content& content) { content.event; };

/// Whether the event goes to the actor on a participant's machine.
template <class Content>
concept ForActor = HoldsEvent<Content> || std::same_as<Content, Poke>;

/// Returns what a participant is given, or null if the content holds no such thing.
[[nodiscard]] inline const Event* participant_event(const EventContent& content) {
    return std::visit(
        []<class Content>(const Content& each) -> const Event* {
            if constexpr (HoldsEvent<Content>) {
                return &each.event;
            } else {
                return nullptr;
            }
        },
        content);
}

}  // namespace bezant::sim
