// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/file_reader.hpp"
#include "core/base/result.hpp"
#include "core/crypto/hash.hpp"
#include "sim/scenario/scenario_source.hpp"

namespace bezant::sim {

// The steps of load_scenario that concern the network. A file's name is relative to `folder`, and
// its text is added to `texts`.

/// Reads `topology.regions` once, as soon as the scenario or its network is known to have regions.
[[nodiscard]] Result<void> read_regions(LoadedScenario& loaded, const FileReader& files,
                                        const std::string& folder, Sha256& texts);

/// Generates the network of a scenario, or reads it from its rows or its file.
[[nodiscard]] Result<Topology> make_network(LoadedScenario& loaded, const FileReader& files,
                                            const std::string& folder, Sha256& texts);

/// Checks that a network's participants are in regions of the model, if a link needs them. Full
/// nodes run without such regions, with a doubt.
[[nodiscard]] Result<void> check_regions(LoadedScenario& loaded);

/// These check that the network has as many nodes as the scenario has participants, and the links
/// that its faults cut. The error names the key.
[[nodiscard]] Result<void> check_network_size(const Scenario& scenario, const Topology& topology);
[[nodiscard]] Result<void> check_cut_links(const Scenario& scenario, const Topology& topology);

/// Gives the participants the hash rates of the network's nodes, if it has any, in place of
/// `mining.shares`. Doubts `mining.miners` if it leaves some of them out, and refuses it if it
/// leaves out all. The error names the key.
[[nodiscard]] Result<void> take_hash_rates(LoadedScenario& loaded);

/// Returns the keys that were given and change nothing because of what the network's file holds.
[[nodiscard]] std::vector<IdleKey> keys_idle_by_file(const LoadedScenario& loaded);

}  // namespace bezant::sim
