// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/chain/fact_index.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/peers/peer.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Adds headers and bodies to the participant's chain, and causes what follows from that.

/// Validates and adds a peer's header. Its parent's header must be known. Returns false if it is
/// invalid, which adds to the peer's score, or if it is ahead of our clock.
bool process_header(Turn& turn, Peer& from, BlockIndex block);

/// Validates and adds a peer's block, and broadcasts the tip if it moves. The header must be known,
/// and the body must be new. A block whose parent is not connected waits for it.
void process_block(Turn& turn, Peer& from, BlockIndex block);

/// Penalises a peer that sent other transactions than those of this block.
void refuse_body(Turn& turn, Peer& from, BlockIndex block, Rejection rejection);

/// Does as `process_block` for a block that this participant mined or its user submitted. The body
/// must be in the archive, and new to the participant. Returns the rule that it breaks, if any.
[[nodiscard]] std::optional<Rejection> process_own_block(Turn& turn, BlockIndex block);

/// The cost of checking a block: signatures of payments in the pool are already checked.
[[nodiscard]] Verification work_of_block(const ParticipantState& self, BlockIndex block);

/// Reports to the user that a block was refused.
void report_refused_block(Turn& turn, std::optional<PeerId> from, BlockIndex block,
                          const Rejection& rejection);

/// Adds a block kept from an earlier run, after its parent. An invalid one is skipped.
void take_stored_block(ParticipantState& self, BlockIndex block);

}  // namespace bezant
