// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario.hpp"

namespace bezant::lab {

/// Returns the rules of the handout: those of `classroom`, with blocks that a slow program mines
/// and reads in a moment.
[[nodiscard]] inline sim::NetworkSettings lab_network() {
    sim::NetworkSettings network;
    network.hashes_per_block = 1'000;
    network.block_bytes_max = 20'000;
    return network;
}

}  // namespace bezant::lab
