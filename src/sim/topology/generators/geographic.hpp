// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "core/base/result.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Draws each participant's region, in proportion to the shares of participants. The first
/// participants are the model's pools, whose regions are given.
[[nodiscard]] std::vector<std::uint32_t> draw_regions(std::uint32_t participants,
                                                      const RegionModel& model, Random& random);

/// Draws the bandwidths of participants in these regions, by linear interpolation between the
/// quantiles of the region. Pools, which are the first participants, have their own. Returns
/// nothing if all participants of a region have the same.
[[nodiscard]] std::vector<ParticipantBandwidth> draw_bandwidths(
    const RegionModel& model, std::span<const std::uint32_t> regions, Random random);

/// Makes a network like the Internet's. Each participant gets a region, drawn by share, and opens
/// links to random others; their number follows the model's distribution (as in SimBlock; Aoki et
/// al. 2019). Pools are linked to one another, and to so many random others that they have the
/// model's number of links. The latency of a link is the mean between the two regions. Each way it
/// carries what the sender uploads or the receiver downloads, whichever is less. Drawn again until
/// connected. The errors are those of the generators.
[[nodiscard]] Result<Topology, TopologyError> geographic(std::uint32_t participants,
                                                         const RegionModel& model, Random& random);

}  // namespace bezant::sim
