// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/amount.hpp"
#include "sim/results/sentence.hpp"

namespace bezant::sim {

/// One of a participant's links.
struct LinkChoice {
    std::uint32_t neighbour = 0;
    Sentence obstacle{};         ///< what keeps it from carrying messages; if empty, it can be cut
    bool can_be_mended = false;  ///< whether it is broken, and `reconnect` alone would make it work
};

/// The orders that a participant would carry out at one moment.
struct PossibleOrders {
    Amount payable{};  ///< the largest payment, with the usual fee of an [[action]] on top
    Sentence limit{};  ///< says how much it can pay, and why no more
    bool can_mine = false;
    std::vector<LinkChoice> links{};  ///< its first twelve
};

}  // namespace bezant::sim
