// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <utility>

#include "core/base/time.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

struct ParticipantState;

/// The handling of one event: the participant's state, the time, and the target of its effects.
class Turn {
public:
    Turn(ParticipantState& participant, Time moment, Effects& sink)
        : self(participant), now(moment), effects(sink) {}

    ParticipantState& self;
    const Time now;
    Effects& effects;

    /// Sends a message, unless the peer was disconnected earlier in this turn.
    template <class Content>
    void send(const Peer& peer, Content&& message) const {
        if (!peer.dropped) effects.send(peer.id, std::forward<Content>(message));
    }
    /// Sets a timer of this peer that fires after the given time.
    void wake(TimerKind kind, const Peer& peer, Duration after) const {
        effects.set_timer({.kind = kind, .peer = peer.id}, now + after);
    }
};

}  // namespace bezant
