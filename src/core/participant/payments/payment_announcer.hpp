// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Announces payments to peers. They are gathered for a while and sent to each peer at random
// moments, so that messages are few and nobody can tell from the timing who paid.

/// Starts the timers of all peers that lack payments. Called after payments were added to the
/// relay.
void schedule_announcements(Turn& turn);

/// Handles a peer's timer: announces all payments that it lacks and that reach its fee floor.
void announce_payments(Turn& turn, Peer& peer);

}  // namespace bezant
