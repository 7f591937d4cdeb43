// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "core/participant/effects.hpp"
#include "sim/actor.hpp"
#include "sim/engine/event_content.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// What the engine asks of the world that it drives, and tells it. It calls these functions while
/// it handles an event, so they may schedule events but change nothing else.
class EngineListener {
public:
    EngineListener() = default;
    EngineListener(const EngineListener&) = delete;
    EngineListener& operator=(const EngineListener&) = delete;
    virtual ~EngineListener() = default;

    /// Makes the actor of a participant that starts.
    [[nodiscard]] virtual std::unique_ptr<Actor> make_actor(Seat seat) = 0;
    /// A participant has started and knows the blocks that its disk has kept.
    virtual void started(ParticipantId who, std::span<const BlockIndex> stored) = 0;
    /// A participant has crashed or left.
    virtual void stopped(ParticipantId /*who*/) {}
    /// The connection between two participants began or ended.
    virtual void connection_changed(ParticipantId /*one*/, ParticipantId /*other*/,
                                    bool /*is_open*/) {}
    /// A participant sends a message. It arrives at this moment, unless the connection ends before.
    virtual void sent(ParticipantId /*from*/, ParticipantId /*to*/, const Message& /*message*/,
                      Time /*leaves*/, Time /*arrives*/) {}
    /// A message has arrived whole, and the participant is about to handle it.
    virtual void arriving(ParticipantId from, ParticipantId to, const Message& message,
                          std::size_t bytes) = 0;
    /// A participant has handled an event of any kind.
    virtual void handled(ParticipantId who) = 0;
    /// The event that a participant has handled was a message. Follows `handled`.
    virtual void delivered(ParticipantId from, ParticipantId to, const Message& message) = 0;
    /// A participant mines from this moment on. The header is null if proof of work is sampled.
    virtual void mining_started(ParticipantId /*who*/, const BlockHeader* /*header*/,
                                Time /*from*/) {}
    virtual void mining_stopped(ParticipantId /*who*/) {}
    /// A participant gives notice. `at` is later than now if the event has cost it time.
    virtual void noticed(ParticipantId who, const Notice& notice, Time at) = 0;
    virtual void voted(ParticipantId /*who*/, const CastVote& /*vote*/) {}
    /// A participant has handled the PayOrder with this number, or will never get it.
    virtual void order_ended(std::uint64_t /*number*/) {}

    /// An event that was scheduled for the world is due.
    virtual void happened(const WorldEvent& event) = 0;
};

}  // namespace bezant::sim
