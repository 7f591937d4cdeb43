// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/fact_index.hpp"
#include "core/participant/message.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Fetches the bodies of blocks whose headers are known. Each body comes from one peer that
// announced the block, and different bodies come from several peers at once, in a window above the
// last connected block of each branch. If a peer does not answer or disconnects, another one is
// asked. A single new block is requested in compact form from peers that offer it.

/// Whether the block's parent is connected, so that its body can be connected at once.
[[nodiscard]] bool connects(const ParticipantState& self, BlockIndex block);

/// Whether there is room for a body of this size that must wait for its ancestors.
[[nodiscard]] bool has_room_for(const ParticipantState& self, std::size_t bytes);

/// Requests all missing bodies of all wanted branches
/// that are not yet requested, each from a peer that announced it and has room. Called whenever a
/// header or a body arrived, or a peer did not send what was requested.
void ask_for_bodies(Turn& turn);

/// Requests the whole block from a peer after its compact form could not be completed. The block
/// must not be requested from any other peer.
void ask_for_whole_body(Turn& turn, Peer& peer, BlockIndex block);

/// Requests the missing transactions of a compact block, in place of its body.
void ask_for_missing(Turn& turn, Peer& peer, GetMissingTransactions request);

/// Gives up the overdue requests to this peer, and asks others.
void give_up_bodies(Turn& turn, Peer& peer);

/// Ends the requests to a peer that has disconnected, and asks others.
void release_bodies(Turn& turn, const Peer& peer);

}  // namespace bezant
