// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/event_hint.hpp"

namespace bezant {

struct ParticipantState;

// Three steps prefetch the memory that an event will read. Each follows the pointers that the one
// before has prefetched, so a driver of many participants handles other events in between.

/// Prefetches the members that every event reads.
void prefetch_state(const ParticipantState& self);

/// Prefetches the peer and the payment that the event is about. Returns whether the participant is
/// likely to send that peer a message.
bool prefetch_subject(const ParticipantState& self, EventHint event);

/// Prefetches where a new payment is recorded. Only events that offer a payment need this step.
void prefetch_admission(const ParticipantState& self, EventHint event);

}  // namespace bezant
