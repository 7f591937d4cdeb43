// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// The broadcast of payments. Their ids are gathered for a while and sent to each peer at random
// moments, so that messages are few and nobody can tell from the timing who paid. On a signed
// network a payment is final within milliseconds, so it leaves at once unless others have just
// left.

/// Starts the timers of all peers that lack payments. Called after payments were added to the
/// relay.
void schedule_announcements(Turn& turn);

/// Handles a peer's timer: announces all payments that it lacks and that reach its fee floor, as
/// far as its window allows.
void announce_payments(Turn& turn, Peer& peer);

/// Handles a peer's window, and the payments that it defers or wants again (payment_deferral.hpp).
void process_window(Turn& turn, Peer& peer, const InventoryWindow& window);

/// Handles a peer's ping timer: announces payments again that have waited since the timer last
/// fired, one message of them, in turns. A peer that cannot defer payments may have
/// refused or dropped them. Does nothing in the first version
/// of the protocol.
void announce_again(Turn& turn, Peer& peer);

}  // namespace bezant
