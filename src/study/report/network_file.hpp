// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "sim/topology/topology.hpp"

namespace bezant::report {

/// Returns a network as GraphML, for `--topology`. topology_from_graphml returns the same network.
[[nodiscard]] std::string network_file(const sim::Topology& network);

}  // namespace bezant::report
