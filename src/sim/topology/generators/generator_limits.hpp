// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "core/base/result.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// How many times a random network is drawn at most, to get a connected one. If so many draws fail,
/// the law almost never gives a connected network.
constexpr int draws_max = 32;

/// Refuses fewer than `participants_min` or more than participants_max participants, and more than
/// edges_max links.
[[nodiscard]] Result<void, TopologyError> check_limits(std::uint32_t participants,
                                                       std::uint32_t participants_min,
                                                       std::uint64_t links);

/// Adds a margin to an expected number of links, so that no draw exceeds edges_max if the result
/// does not. For 15,000,000 expected links the margin is a million, more than eight standard
/// deviations under every law used here.
constexpr std::uint64_t with_margin(std::uint64_t expected_links) {
    return expected_links + expected_links / 15;
}

/// Returns an error for parameters with which no network exists.
[[nodiscard]] unexpected<TopologyError> impossible(std::string message);

}  // namespace bezant::sim
