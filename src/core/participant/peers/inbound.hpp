// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Chooses which inbound connections stay. The driver accepts every connection, up to one more than
// `inbound_slots`. The participant then evicts a peer
// (core/participant/peers/inbound_eviction.hpp): the new one if all others are worth keeping. The
// machine of a present signer is always worth keeping.
//
// An evicted peer that has not asked for addresses gets the answer all the same. So a new
// participant learns addresses even if it knows only participants that are full, and a feeler
// (core/participant/peers/outbound.hpp) sees that the address answers.

/// Evicts a peer if there are too many. `peer` has just connected, and has received our hello.
/// Afterwards `peer.dropped` says whether it was the one to go.
void evict_if_full(Turn& turn, Peer& peer);

}  // namespace bezant
