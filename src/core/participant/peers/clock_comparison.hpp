// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Compares this participant's clock with those of its peers. A clock that is behind refuses new
// blocks, and one that is ahead makes blocks that peers refuse. Nothing is corrected: the user gets
// one notice (ClockDiffers) for each difference.
//
// No message carries the time of day, so the times of new blocks are compared:
//
// - A block that is too far ahead of our clock proves at once that the clocks differ.
// - A block that is too far behind our clock may be old, and new to the peer alone. It counts if
// the peer announced it, and announced another one as old as that at least a minute before.
// - More than half of the peers that announced blocks must differ. So one wrong clock is not blamed
// on the others.
//   blamed on the others.

/// Compares our clock with the time of the newest block that a peer told us of. The caller has
/// checked the block's proof of work. `is_announced`: the peer sent it without a request.
void compare_clocks(Turn& turn, Peer& peer, std::uint32_t block_time, bool is_announced);

}  // namespace bezant
