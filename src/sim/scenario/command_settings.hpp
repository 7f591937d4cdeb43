// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/scenario/scenario_source.hpp"

// The steps of load_scenario that apply the command line.

namespace bezant::sim {

/// A key of the scenario that the command line sets.
struct Setting {
    std::string key;
    std::string value;
    std::string written;  ///< how the user wrote it, for errors: "--seed 7"
};
using Settings = std::vector<Setting>;

/// Returns how the user has written a value: after its flag, or after its key.
[[nodiscard]] std::string written(const ScenarioChoice& choice, std::string_view flag,
                                  std::string_view key, std::string_view value);

/// Returns all keys that the command line sets. Later ones override earlier ones.
[[nodiscard]] Result<Settings> settings_of(const ScenarioChoice& choice,
                                           const std::string& named_attack = {});

[[nodiscard]] Result<void> set_keys(Scenario& scenario, const Settings& settings,
                                    const ParticipantLookup& names);

/// Returns the flag that sets a key, or null.
[[nodiscard]] const Setting* flag_of(std::string_view key, const Settings& settings);

/// Lets a flag that sets one source of the network replace the scenario's other ones. The
/// participants of [neighbours] stay, with their names.
void replace_other_network(Scenario& scenario, const ScenarioChoice& choice,
                           const Settings& settings);

/// Takes the network of the flag --topology, if there is one. If only the number of participants
/// was changed and the scenario's network is a file, a generated network replaces it, with a
/// remark.
void choose_topology(Scenario& scenario, const ScenarioChoice& choice, bool changes_number,
                     std::vector<std::string>& remarks);

/// Whether the network says how many participants there are: where a flag or a sweep chooses a
/// network file, unless one also sets their number; otherwise where nothing sets it.
[[nodiscard]] bool follows_network(const Scenario& scenario, const ScenarioChoice& choice,
                                   const Settings& settings);

}  // namespace bezant::sim
