// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/results/sentence.hpp"

namespace bezant::sim {

/// A quantity that a scenario asks for, and that is measured in its run.
enum class DeviationKind : std::uint8_t {
    load,            ///< payments that are made
    block_interval,  ///< mean time between blocks, in seconds
    hash_share,      ///< a miner's share of the hash rate
    gamma,           ///< share of the others on the attacker's block in a tie
    partition,       ///< parts into which a partition cuts the network
    length,          ///< of the run, in the unit in which it was asked for
    order,           ///< orders to mine, faults and repairs that are carried out
};

/// Returns the name of a kind, for programs.
[[nodiscard]] constexpr std::string_view to_text(DeviationKind kind) {
    constexpr std::array names{"load",      "block_interval", "hash_share", "gamma",
                               "partition", "length",         "order"};
    return names.at(static_cast<std::size_t>(kind));
}

/// A difference between what a scenario asked for and what happened in its run, larger than chance
/// explains. docs/method.md states the tests.
struct Deviation {
    DeviationKind kind{};
    double asked = 0;
    double happened = 0;
    Sentence warning;  ///< both numbers and the likely cause, without a full stop
};

}  // namespace bezant::sim
