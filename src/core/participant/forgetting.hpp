// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/held_facts.hpp"

namespace bezant {

struct ParticipantState;

/// Marks the facts that the participant refers to by index and may still use: payments in the pool,
/// orphans, requested and refused payments, and requested blocks. Anything new that keeps an index
/// between two events must be added here. A fact that is not marked may be forgotten, and its index
/// reused.
void hold_waiting_facts(const ParticipantState& self, HeldFacts& held);

/// Returns all facts that the participant refers to by index: those of hold_waiting_facts, the
/// blocks whose bodies wait for their ancestors, and the coins of its wallet.
[[nodiscard]] HeldFacts facts_held(const ParticipantState& self);

/// Makes the participant's own archive forget buried facts that nothing refers to, and the ids of
/// payments that never arrived. It does so once memory holds twice the transactions that remained
/// last time, or forgetting_bytes_min more bytes. So the cost per transaction is small, and memory
/// stays in proportion to the facts in use and the last blocks.
void forget_buried(ParticipantState& self);

/// Returns whether memory has grown enough for `forget_buried`.
[[nodiscard]] bool is_forgetting_due(const ParticipantState& self);

/// Forgets buried facts that nothing refers to, however few. Linear in the facts in memory.
void forget_unused(ParticipantState& self);

}  // namespace bezant
