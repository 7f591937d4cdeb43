// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/chain/fact_index.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Limits on what a peer may request.

/// Sets the peer's counts of requests and messages to zero if a quota_period has passed, so that no
/// connection reaches a limit by its age. Call it before counting.
void renew_quotas(const Turn& turn, Peer& peer);

/// How many blocks, or headers, a peer may request in a period. An honest peer requests
/// each about once.
[[nodiscard]] std::uint64_t served_max(const ParticipantState& self);

/// Counts a request for a block. Returns false, after adding to the peer's score, if the block
/// cannot have been announced to the peer, or if it requests more than any honest one.
[[nodiscard]] bool may_be_served_block(Turn& turn, Peer& peer, BlockIndex block);

/// Whether the block is more than `depth` blocks below the tip.
[[nodiscard]] bool is_deeper_than(const ParticipantState& self, BlockIndex block,
                                  std::uint32_t depth);

}  // namespace bezant
