// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ostream>

#include "study/report/blocks/ways.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Tells slowly how a mined block came to be: its first payment is signed and spreads, the miner
/// searches for the nonce, and a neighbour checks the block. The block must have a payment, and the
/// ways must cover the run so far.
void print_first_block(std::ostream& out, const TextStyle& style, const People& people,
                       const Ways& ways, BlockIndex block);

}  // namespace bezant::report
