// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "core/participant/effects.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

/// What one case of misconduct adds to a peer's score. At conduct_score_max the peer is
/// disconnected: at once for what can only happen on purpose, later for what costs us little.
[[nodiscard]] std::uint32_t conduct_score(Misconduct misconduct);

/// Adds to a peer's score for something that no honest peer does. Afterwards `peer.dropped` says
/// whether the peer was disconnected.
void penalise(Turn& turn, Peer& peer, Misconduct misconduct);

/// Reports which rule something from the peer breaks, and penalises the peer. `what` is as in
/// DataRefused.
void penalise_for(Turn& turn, Peer& peer, Misconduct misconduct, const std::string& what,
                  Rejection rejection);

/// Reports why something is not kept that an honest peer may send, too.
void report_routine_refusal(Turn& turn, const Peer& peer, const std::string& what,
                            Rejection rejection);

/// Charges a peer's credit for a message that is of no use to us, or for a request whose answer is
/// of no use to the peer. Honest peers send some of those, too. A peer without credit is flooding.
void charge_useless_message(Turn& turn, Peer& peer, std::uint64_t times = 1);

/// Disconnects a peer for misconduct, and reports it. If we dialled the peer, its address is not
/// dialled again, unless the network between us may be to blame. The peer remains in the list until
/// the end of the turn, but nothing more is sent to it.
void disconnect_for_misconduct(Turn& turn, Peer& peer, Misconduct why);

/// Disconnects a peer that has done nothing wrong. Nothing is reported.
void disconnect(Turn& turn, Peer& peer, Misconduct why);

}  // namespace bezant
