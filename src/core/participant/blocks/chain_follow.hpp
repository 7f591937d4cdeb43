// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/chain/local_chain.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

/// Updates everything that depends on the best chain after it changed: disk, pool, wallet, peers,
/// miner and user, in this order.
void follow_tip(Turn& turn, const TipChange& change);

/// Adds the coins that the participant had before its start to the wallet. `stored` are the blocks
/// kept from an earlier run. With a storage this is left to `complete_wallet`, so that a start
/// reads neither bodies nor coins.
void start_wallet(ParticipantState& self, std::span<const BlockIndex> stored);

/// Adds the coins that `start_wallet` has left out. Call it before the wallet pays or gives its
/// balance. With a storage, the first call is linear in the stored coins.
void complete_wallet(ParticipantState& self);

/// Updates the wallet for the blocks that the best chain gained and lost.
void update_wallet(ParticipantState& self, const TipChange& change);

}  // namespace bezant
