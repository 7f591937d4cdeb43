// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/fact_index.hpp"
#include "core/participant/message.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Completes blocks from their compact form and from payments that the participant holds. Missing
// transactions are requested from the sender of the compact block. If that fails, the whole block
// is fetched, like any other, from this peer or another. Only one peer is asked at a time.

/// Whether a missing block can be completed if the peer sends it in compact form: its parent is
/// valid here, and no transactions are being requested from the peer for another block.
[[nodiscard]] bool can_be_reconstructed(const ParticipantState& self, const Peer& peer,
                                        BlockIndex block);

/// Whether to request the block in compact form: it can be completed, and is so new that the
/// participant probably holds most of its payments (at most one header is known above it).
[[nodiscard]] bool suits_compact_form(const ParticipantState& self, const Peer& peer,
                                      BlockIndex block);

/// Handles a compact block whose header is known and whose body is not.
void reconstruct(Turn& turn, Peer& peer, const CompactBlock& message);

/// Handles the missing transactions that were requested from this peer.
void complete_block(Turn& turn, Peer& peer, const MissingTransactions& answer);

}  // namespace bezant
