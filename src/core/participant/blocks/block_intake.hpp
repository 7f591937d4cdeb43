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

/// Adds a header from a peer. Its parent's header must be known. Returns false if it is refused,
/// because it is invalid, which adds to the peer's score, or because it is ahead of our clock.
bool take_header(Turn& turn, Peer& from, BlockIndex block);

/// Adds a body from a peer. Its header must be known, and the body must be new.
void take_body(Turn& turn, Peer& from, BlockIndex block);

/// Penalises a peer that sent other transactions than those of this block.
void refuse_body(Turn& turn, Peer& from, BlockIndex block, Rejection rejection);

/// Adds a block that this participant mined or its user submitted. The body must be in the archive,
/// and new to the participant. Returns the rule that the block breaks, if any.
[[nodiscard]] std::optional<Rejection> take_own_block(Turn& turn, BlockIndex block);

/// The cost of checking a block: signatures of payments in the pool are already checked.
[[nodiscard]] Verification work_of_block(const ParticipantState& self, BlockIndex block);

/// Reports to the user that a block was refused.
void report_refused_block(Turn& turn, std::optional<PeerId> from, BlockIndex block,
                          const Rejection& rejection);

/// Adds a block kept from an earlier run, after its parent. An invalid one is skipped.
void take_stored_block(ParticipantState& self, BlockIndex block);

}  // namespace bezant
