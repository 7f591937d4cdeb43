// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"

namespace bezant::sim {

/// Which values a link takes from the regions of its ends, unless its file gives it its own.
struct RegionalValues {
    bool latency = false;
    bool bandwidth = false;
};

/// A key of `link` beats the regions. The relay model gives regions to a network without any value.
[[nodiscard]] RegionalValues regional_values(const Topology& given, const Scenario& scenario);

/// Returns the values that a link has from the network's file.
[[nodiscard]] LinkTraits own_traits(const Topology& given, std::size_t edge,
                                    const Scenario& scenario);

/// Whether any link of the run takes a value from `topology.regions`.
[[nodiscard]] bool needs_regions(const Topology& given, const Scenario& scenario);

/// Returns the network that both models read (docs/networks.md, "Latency and bandwidth"). It has
/// the attackers' links, and its links have all that follows from their ends. A value that a link
/// still lacks is that of the keys of `link`. Notes name the attributes that others override.
///
/// If `needs_regions` holds, the model must have all regions of the network.
[[nodiscard]] Topology resolved_network(Topology given, const RegionModel& model,
                                        const Scenario& scenario);

}  // namespace bezant::sim
