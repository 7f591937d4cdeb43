// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/mempool/mempool.hpp"

namespace bezant {

struct ParticipantState;

/// Adds payments to the relay after the pool has followed the chain, and the relay has lost those
/// that left the pool. Afterwards two things hold, without which a peer would fetch payments only
/// to drop them:
/// - Each payment stands after its unconfirmed parents.
/// - The relay has exactly the payments whose number of ancestors a pool accepts. Undone blocks may
///   return longer chains; the rest of those follows as their beginnings are confirmed.
///
/// Linear in the pool if payments have returned, and otherwise in what the new blocks have freed.
void extend_relay(ParticipantState& self, const PoolChange& change);

}  // namespace bezant
