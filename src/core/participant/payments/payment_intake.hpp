// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/mempool/mempool.hpp"
#include "core/participant/event.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Adds payments to the participant's pool, and causes what follows from that.

/// Offers a payment to the pool. `from` is null for one of the user's. Returns nothing if the
/// payment is in the pool now, and the reason otherwise.
std::optional<Refusal> take_payment(Turn& turn, TransactionIndex payment, Peer* from);

/// Handles a payment that the user submits. Reports it if it is refused, or must wait for its
/// parents.
void submit(Turn& turn, TransactionIndex payment);

/// Removes a payment from the pool, with all that depend on it.
void expire(Turn& turn, TransactionIndex payment);

/// Updates the relay after the pool has followed the chain: stops announcing payments that left it,
/// announces those that returned and the orphans that it adopted, and reports double spends.
void follow_pool(Turn& turn, const PoolChange& change);

/// Makes, signs and submits the payment that the user has ordered.
void pay(Turn& turn, const PayOrder& order);

}  // namespace bezant
