// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/mempool/refusal.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// The receiver's half of the promise that no announced payment is forgotten
// (docs/design/relay.md). Each one is fetched, refused for good or for lack of room, or *deferred*:
// its id goes back to the peers that announced it, and they are asked to announce it again once the
// verdict may have changed. So the receiver holds nothing for a deferred payment.

/// Returns how many more of the peer's announcements may wait to be requested.
[[nodiscard]] std::size_t room_for_announcements(const Peer& peer);

/// Lets the peer announce more, if half of its window is used and there is room for a message.
void widen_window(const Turn& turn, Peer& peer);

/// Returns when a payment that the pool has refused could be accepted.
[[nodiscard]] Retry retry_after(const Refusal& refusal);

/// Returns at most one message of payments to the peer. Does nothing for Retry::never.
void defer(const Turn& turn, Peer& peer, std::vector<TransactionIndex> payments, Retry retry);
/// Returns one payment to each of these peers that is still connected.
void defer(const Turn& turn, std::span<const PeerId> announcers, TransactionIndex payment,
           Retry retry);
/// Defers announcements for which there is no room in the queues.
void defer_until_room(const Turn& turn, Peer& peer, std::vector<TransactionIndex> payments);

/// Asks each peer that waits for this occasion to announce its deferred payments again.
void ask_again(const Turn& turn, Retry occasion);

/// Asks the peer to announce its whole pool again. That is for a pool that was full and has room
/// again: what it has refused or evicted meanwhile was not deferred.
void ask_for_all(const Turn& turn, const Peer& peer);

}  // namespace bezant
