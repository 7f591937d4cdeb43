// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Replaces outbound peers whose chain stays behind ours. Such a peer answers, but is of no use, and
// may belong to an attacker that hides new blocks from us. The rules are those of Bitcoin Core's
// ConsiderEviction:
//
// - A peer must show as much work as our tip has. Only work counts, not the block: a peer on
// another branch does not lag.
// - A peer that does not show it within chain_lag_max is asked for its headers, because a peer that
// has the block need not have announced it. It lags if its answer lacks the work, too.
//
// Two rules protect honest peers from an attacker, and from errors of ours:
//
// - A lagging peer is disconnected only after a replacement has sent its hello. So all stay if it
// is we who are cut off.
// - The peers that sent blocks last are kept, as many as half of the slots.

/// Checks whether the peers in outbound slots keep up. Called each time that dials are tended.
void watch_chains(Turn& turn);

/// Returns a peer in an outbound slot that must be replaced; null if there is none.
[[nodiscard]] Peer* find_lagging_peer(ParticipantState& self);

/// Disconnects a lagging peer if there are more peers than slots.
void replace_lagging_peer(Turn& turn);

}  // namespace bezant
