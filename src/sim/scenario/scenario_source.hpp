// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/file_reader.hpp"
#include "core/base/result.hpp"
#include "core/crypto/hash.hpp"
#include "sim/scenario.hpp"
#include "sim/scenario/idle_keys.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"

namespace bezant::sim {

/// The scenario that the command line chooses, and its changes. Values are as the user wrote them.
struct ScenarioChoice {
    std::string scenario = "classroom";  ///< name of a built-in scenario, or a file
    std::optional<std::string> seed;
    std::optional<std::string> participants;
    std::optional<std::string> topology;  ///< a generator, or a file
    std::optional<std::string> rounds;
    std::optional<std::string> proof_of_work;
    std::optional<std::string> attack;
    std::optional<std::string> difficulty;
    std::vector<std::string> settings;  ///< KEY=VALUE
    Runner runner = Runner::simulation;
    /// Whether the user has typed flags. If not, messages call a setting KEY=VALUE.
    bool are_flags = true;

    bool operator==(const ScenarioChoice&) const = default;
};

/// Returns the choice of the same scenario without any change.
[[nodiscard]] ScenarioChoice without_flags(const ScenarioChoice& choice);

/// A setting of the user that changes nothing: "--set KEY=VALUE", or "FILE:LINE: KEY".
struct IdleSetting {
    std::string setting;
    IdleKey what;
};

/// A scenario that is ready to run, with its network.
struct LoadedScenario {
    Scenario scenario;
    Topology topology;                   ///< resolved (resolved_network.hpp)
    std::optional<RegionModel> regions;  ///< only if the scenario needs them
    std::vector<std::string> remarks;    ///< notes for the user on values chosen for them
    std::vector<IdleSetting> idle;       ///< of the user, not of a built-in scenario
    std::vector<std::string> doubts;     ///< values that may mean something else
    Hash256 source;                      ///< SHA-256 of all texts read, concatenated
    std::string network_source{};        ///< the file whose lines the network's notes name
    /// The keys that change nothing and that the user has not set.
    std::vector<std::string_view> inherited_idle{};
    /// The texts of the files that the keys of `topology` name; nothing for one beyond the size of
    /// a scenario.
    std::map<std::string, std::optional<std::string>> outside_files{};
};

/// What the loader may do. It has no other way to a file.
struct LoaderAccess {
    FileReader files;
    /// May refuse a scenario before its network is generated. May be empty.
    std::function<Result<void>(const Scenario&)> admit{};
};

/// Reads the scenario and its network, from files or built-in texts, and applies the changes of the
/// choice. A failure names the flag (kind `usage`) or the file and line (`input`) that is wrong.
[[nodiscard]] Result<LoadedScenario> load_scenario(const ScenarioChoice& choice,
                                                   const LoaderAccess& given);

/// Asks the reader for each file that the scenario or a setting names, also for those that the
/// choice overrides or does not need. Errors are ignored.
void read_named_files(const ScenarioChoice& choice, const FileReader& files);

/// Returns a sentence for each setting that changes nothing, or may not mean what the user thinks.
[[nodiscard]] std::vector<std::string> warnings_of(const LoadedScenario& loaded);

}  // namespace bezant::sim
