// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/chain/fact_index.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Fetches payments that peers announced, each from one peer at a time (PaymentRequests).

/// Handles an announcement of payments.
void process_announcement(Turn& turn, Peer& peer, std::span<const TransactionIndex> payments);

/// Requests the payments that are assigned to this peer, as far as there is room. Then it asks
/// for further announcements, if they are due.
void ask_waiting_payments(Turn& turn, Peer& peer);

/// Whether the payment's coins are on the chain: it is confirmed, or a copy with other signatures.
[[nodiscard]] bool is_on_chain(const ParticipantState& self, TransactionIndex payment);

/// Updates the expected size of a peer's payments after it has sent one of `bytes` bytes. That size
/// decides how many are requested at once. It is that of the longest recent payment, and falls by a
/// sixteenth of the difference with each shorter one.
void update_expected_size(Peer& peer, std::size_t bytes);

/// Requests payments that this peer does not have from the next peers that announced them.
void reassign_payments(Turn& turn, Peer& peer, std::span<const TransactionIndex> payments);

/// Gives up the overdue requests to this peer, and asks others.
void give_up_payments(Turn& turn, Peer& peer);
/// Does that for each peer that has answered no request for so long.
void give_up_payments_after(Turn& turn, Duration patience);

/// Ends the requests to a peer that has disconnected, and asks others.
void release_payments(Turn& turn, Peer& peer);

}  // namespace bezant
