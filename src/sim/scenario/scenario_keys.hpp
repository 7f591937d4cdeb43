// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"

namespace bezant::sim {

/// Stores the value of a key, or returns what to write instead. An error may have the line of the
/// wrong part of the value.
template <class Whole>
using KeyReader = std::function<Result<void>(Whole&, const toml::node&, const ParticipantLookup&)>;

/// Returns the value of a key as TOML, or an empty text if it is not set. Changes nothing.
template <class Whole>
using KeyWriter = std::function<std::string(Whole&, const ParticipantLookup&)>;

/// Stands for the value of a key that has none.
inline constexpr std::string_view unset_text = "not set";

/// A key of a scenario: its description, and how its value is read and written.
struct KeyEntry {
    std::string_view path;  ///< "link.latency_min"
    std::string type;
    std::string_view meaning;
    std::string default_text;
    KeyReader<Scenario> read;
    KeyWriter<Scenario> write;
};

/// Returns all keys except those of tables, in the order of the documentation.
[[nodiscard]] const std::vector<KeyEntry>& key_entries();

/// Returns the tables whose keys the user chooses: [neighbours], [balances] and [files]. Reading
/// adds to such a table, and writing gives its lines.
[[nodiscard]] const std::vector<KeyEntry>& section_entries();

/// A key of a table that a scenario may have many of. `T` is what one table describes.
template <class T>
struct TableKeyEntry {
    std::string_view path;
    std::string type;
    std::string_view meaning;
    KeyReader<T> read;
    KeyWriter<T> write;
    bool is_needed = false;  ///< every table must have it
};
/// Returns all keys of a [[round]] table.
[[nodiscard]] const std::vector<TableKeyEntry<Round>>& round_key_entries();

/// Returns all keys of a [[fault]] table.
[[nodiscard]] const std::vector<TableKeyEntry<Fault>>& fault_key_entries();
/// Returns all keys of an [[action]] table.
[[nodiscard]] const std::vector<TableKeyEntry<Action>>& action_key_entries();
/// Returns all keys of a [[hash_rate]] table.
[[nodiscard]] const std::vector<TableKeyEntry<HashRateChange>>& hash_rate_key_entries();
/// Returns all keys of an [[attacker]] table.
[[nodiscard]] const std::vector<TableKeyEntry<FurtherAttacker>>& attacker_key_entries();

/// Calls visit(name, entries, items) for each kind of table.
void for_each_table(Scenario& scenario, const auto& visit) {
    visit("round", round_key_entries(), scenario.rounds);
    visit("fault", fault_key_entries(), scenario.faults);
    visit("action", action_key_entries(), scenario.actions);
    visit("hash_rate", hash_rate_key_entries(), scenario.hash_rate_changes);
    visit("attacker", attacker_key_entries(), scenario.attack.further);
}

}  // namespace bezant::sim
