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
// More than half of the peers must differ, so one wrong clock is not blamed on the others.
//
// Each peer states its time after the hello. A message may have been delayed, and a block may have
// a false time, so a time that contradicts what we believe only causes a question. Its answer gives
// the least difference that the round trip allows. The question is repeated while the clocks
// differ.

/// States our time to a new peer.
void tell_time(Turn& turn, const Peer& peer);

/// Asks a peer that states its time for it, unless a question is open.
void ask_time(Turn& turn, Peer& peer);

void process_clock(Turn& turn, Peer& peer, const ClockMessage& message);

/// Reports whether the clocks of most peers differ from ours, if that is news.
void report_clock_difference(Turn& turn);

/// Asks a peer for its time if the newest block that it told us of suggests another clock. The
/// caller has checked the block's proof of work. `is_announced`: the peer sent it without a
/// request.
void compare_clocks(Turn& turn, Peer& peer, std::uint32_t block_time, bool is_announced);

}  // namespace bezant
