// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Tells peers the fee floor of the pool, so that they do not announce payments that it would refuse
// (BIP 133). The floor is sent rarely, at random moments, and rounded to steps of an eighth. So
// messages are few, small changes cause none, and nobody can tell from them when a payment arrived.

/// Sends the floor to a peer, unless it was the last one sent. Called after its hello and by its
/// timer.
void tell_fee_floor(Turn& turn, Peer& peer);

/// Plans messages to peers if the floor of the pool has changed; they are sent sooner if it changed
/// much. A pool that is no longer full says so at once, and asks for all announcements again.
void consider_fee_floor(Turn& turn);

/// Whether the fee of a payment in the pool reaches the floor that the peer has sent.
[[nodiscard]] bool is_above_floor(const ParticipantState& self, const Peer& peer,
                                  TransactionIndex payment);

}  // namespace bezant
