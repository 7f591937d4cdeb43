// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"

namespace bezant::sim {

/// The released names of `Error` and its text.
using ScenarioError = Error;
using bezant::to_text;

/// A key of a scenario, as docs/keys.md lists it.
struct ScenarioKey {
    std::string_view path;     ///< "link.latency_min"
    std::string type;          ///< "duration", "amount in BZT", "whole number", …
    std::string_view meaning;  ///< a sentence
    std::string default_text;  ///< in the form in which it is written
};

/// Returns all keys, in the order of the documentation.
[[nodiscard]] std::span<const ScenarioKey> scenario_keys();

/// Returns the value of each of these keys in a scenario, written like `default_text`.
[[nodiscard]] std::vector<std::string> key_values(Scenario scenario,
                                                  const ParticipantLookup& names);

/// Reads a scenario. `source` is its name in errors, such as the name of a file. Does not check
/// whether the values fit each other; check_scenario does. Keys may call participants by
/// the `names`; load_scenario takes those from the network.
[[nodiscard]] Result<Scenario> scenario_from_toml(
    std::string_view text, std::string_view source,
    const ParticipantLookup& names = ParticipantLookup{});

/// Returns whether this key of a scenario was given a value, or has one that is not its default.
/// There must be such a key.
[[nodiscard]] bool is_key_set(const Scenario& scenario, std::string_view key);

/// Returns the text of a scenario file with all tables, and all keys that are set but not
/// `left_out`.
[[nodiscard]] std::string scenario_to_toml(Scenario scenario,
                                           const ParticipantLookup& names = ParticipantLookup{},
                                           std::span<const std::string_view> left_out = {});

/// Changes one key of a scenario, as `--set KEY=VALUE` does. The value is written as in TOML, but
/// quotes may be left out. `source` is its name in errors; without one that is "--set KEY=VALUE".
[[nodiscard]] Result<void> set_scenario_key(Scenario& scenario, std::string_view key,
                                            std::string_view value, std::string_view source = {},
                                            const ParticipantLookup& names = ParticipantLookup{});

/// Returns the line on which a scenario's text sets a key; nothing if it does not.
[[nodiscard]] std::optional<std::size_t> line_of_key(std::string_view text, std::string_view key);

/// Whether a scenario's text gives a key a number, rather than a text with a unit.
[[nodiscard]] bool has_bare_number(std::string_view text, std::string_view key);

/// Checks what concerns more than one key: that the victim exists, that a maximum is not below its
/// minimum, that shares add up to 1, and so on.
[[nodiscard]] Result<void> check_scenario(const Scenario& scenario);

/// Checks only what must be right before a network is made or read.
[[nodiscard]] Result<void> check_topology_settings(const Scenario& scenario);

/// A file that is built into the program: "classroom.toml", "ten_participants.edges".
struct BuiltInFile {
    std::string_view name;
    std::string_view text;
};
[[nodiscard]] std::span<const BuiltInFile> built_in_files();

/// Returns the text of the built-in file with this name, or nothing.
[[nodiscard]] std::optional<std::string_view> built_in_file(std::string_view name);

}  // namespace bezant::sim
