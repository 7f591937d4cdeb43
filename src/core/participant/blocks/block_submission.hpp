// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/block.hpp"

namespace bezant {

class Turn;

/// Handles a block that a user submits: adds it like a block mined here, or refuses it. Its parent
/// must be connected here (otherwise unknown_parent), because a miner builds on a tip that it was
/// given. So no submitted block waits for ancestors. One that breaks a rule of headers leaves no
/// trace.
void submit_block(Turn& turn, const Block& block);

}  // namespace bezant
