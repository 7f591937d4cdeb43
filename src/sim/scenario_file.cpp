// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario_file.hpp"

#include <fmt/format.h>
#include <toml++/toml.h>

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/suggestion.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/scenario/exercise/difficulty.hpp"
#include "sim/scenario/scenario_keys.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

/// Keys, and the other words that people use for them.
constexpr auto synonyms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"network.subsidy", " reward block_reward mining_reward coinbase "},
    {"difficulty", " zeros zeroes leading_zeros target "},
    {"neighbours", " neighbors adjacency adjacency_list graph edges links peers connections "},
    {"balances", " balance initial_balance initial_balances starting_balance starting_balances "},
    {"participants", " nodes users people "},
    {"payments", " transactions "},
    {"mining.hash_rate", " hashrate "},
    {"network.block_interval_seconds", " block_time block_interval "},
    {"network.block_bytes_max", " block_size "},
    {"link.bandwidth_bps", " bandwidth "},
    {"workload.fee_max", " fee fees "},
    {"round.payments", " pay payment transactions "},
    {"round.miner", " mine miners "},
    {"action.participant", " from payer sender miner who "},
    {"action.payee", " to receiver recipient "},
    {"action.at", " time "},
});

std::string_view table_of(std::string_view key) { return key.substr(0, key.rfind('.') + 1); }
std::string_view last_word(std::string_view key) { return key.substr(key.rfind('.') + 1); }

/// Returns the known key that a user probably means by an unknown one: one that is spelt nearly
/// alike, or that ends with the same word or a synonym of it. Returns an empty text if there is
/// none.
std::string guessed_key(std::string_view key, std::span<const std::string> known) {
    std::vector<std::string_view> fitting;
    for (const std::string& each : known)
        if (last_word(each) == last_word(key)) fitting.emplace_back(each);
    for (const auto& [meant, words] : synonyms)
        if (words.contains(fmt::format(" {} ", last_word(key)))) fitting.push_back(meant);
    if (const auto beside = std::ranges::find(fitting, table_of(key), table_of);
        beside != fitting.end())
        return std::string{*beside};
    const auto near = nearest(key, std::vector<std::string_view>(known.begin(), known.end()));
    if (near && (fitting.empty() || edit_distance(key, *near) == 1)) return std::string{*near};
    return fitting.empty() ? "" : std::string{fitting.front()};
}

std::string join(std::string_view prefix, std::string_view key) {
    return prefix.empty() ? std::string{key} : fmt::format("{}.{}", prefix, key);
}

/// Reads a text into a scenario, key by key. Stops at the first error.
class Reader {
public:
    Reader(Scenario& scenario, const ParticipantLookup& names)
        : scenario_(scenario), names_(names) {}

    Result<void> read(const toml::table& table, std::string_view prefix = {}) {
        for (const auto& [key, node] : table) {
            if (auto done = read_one(join(prefix, key.str()), node); !done) return done;
        }
        return {};
    }

private:
    Result<void> read_one(const std::string& path, const toml::node& node) {
        std::optional<Result<void>> tables;
        for_each_table(scenario_, [&](std::string_view name, const auto& entries, auto& items) {
            if (path != name) return;
            scenario_.keys_given.push_back(name);
            tables = read_tables(node, path, entries, items);
        });
        if (tables) return *tables;
        for (const KeyEntry& entry : section_entries())
            if (entry.path == path) return read_key(entry, node);
        for (const KeyEntry& entry : key_entries()) {
            if (entry.path == path) return read_key(entry, node);
            if (node.is_table() && entry.path.starts_with(path + ".")) {
                return read(*node.as_table(), path);
            }
        }
        return unknown(path, node);
    }

    Result<void> read_key(const KeyEntry& entry, const toml::node& node) {
        scenario_.keys_given.push_back(entry.path);
        return take(entry.read(scenario_, node, names_), entry.path, node);
    }

    template <class Item>
    Result<void> read_tables(const toml::node& node, const std::string& name,
                             const std::vector<TableKeyEntry<Item>>& entries,
                             std::vector<Item>& list) {
        const auto wrong = [&](const toml::node& where) {
            return error_at(where, fmt::format("'{}' must be a list of tables", name),
                            fmt::format("write [[{0}]] above each {0}", name));
        };
        const toml::array* tables = node.as_array();
        if (tables == nullptr) return wrong(node);
        list.clear();  // a setting replaces the tables of the file
        for (const toml::node& item : *tables) {
            const toml::table* table = item.as_table();
            if (table == nullptr) return wrong(item);
            if (auto done = read_table(*table, name, entries, list.emplace_back()); !done)
                return done;
        }
        return {};
    }

    template <class Item>
    Result<void> read_table(const toml::table& table, const std::string& name,
                            const std::vector<TableKeyEntry<Item>>& entries, Item& item) {
        for (const TableKeyEntry<Item>& entry : entries) {
            if (!entry.is_needed || table.contains(entry.path)) continue;
            return error_at(table, fmt::format("this {} has no '{}'", name, entry.path),
                            fmt::format("add {} = …: {}", entry.path, entry.type));
        }
        for (const auto& [key, node] : table) {
            const std::string path = join(name, key.str());
            const auto entry = std::ranges::find(entries, key.str(), &TableKeyEntry<Item>::path);
            if (entry == entries.end()) return unknown(path, node);
            if (auto done = take(entry->read(item, node, names_), path, node); !done) return done;
        }
        return {};
    }

    static Result<void> take(const Result<void>& outcome, std::string_view path,
                             const toml::node& node) {
        if (outcome) return {};
        Error error = wrong_value_at(node, path, outcome.error().advice).error();
        if (outcome.error().line > 0) error.line = outcome.error().line;
        return unexpected(std::move(error));
    }

    Result<void> unknown(std::string_view path, const toml::node& node) const {
        std::vector<std::string> names;
        for (const KeyEntry& entry : key_entries()) names.emplace_back(entry.path);
        for (const KeyEntry& entry : section_entries()) names.emplace_back(entry.path);
        for_each_table(scenario_, [&](std::string_view name, const auto& entries, auto& /*items*/) {
            for (const auto& entry : entries) names.push_back(join(name, entry.path));
        });
        const std::string meant =
            path == "rounds" && node.is_array() ? "[[round]]" : guessed_key(path, names);
        const bool is_misplaced = path.contains('.') && !meant.contains('.');
        return error_at(
            node, fmt::format("unknown key '{}'", path),
            meant.empty()
                ? "docs/keys.md lists all keys; so does 'bezant simulate --keys'"
                : fmt::format("did you mean '{}'?{}", meant,
                              is_misplaced ? " In a file, it stands above the first [table]" : ""));
    }

    Scenario& scenario_;
    const ParticipantLookup& names_;
};

template <class Item>
std::string tables_to_toml(std::string_view name, const std::vector<TableKeyEntry<Item>>& entries,
                           std::vector<Item>& items, const ParticipantLookup& names) {
    std::string text;
    Item defaults;
    for (Item& item : items) {
        text += fmt::format("\n[[{}]]\n", name);
        for (const TableKeyEntry<Item>& entry : entries) {
            const std::string value = entry.write(item, names);
            const bool is_default = value.empty() || value == entry.write(defaults, names);
            if (entry.is_needed || !is_default || (!value.empty() && entry.path == "participant"))
                text += fmt::format("{} = {}\n", entry.path, value);
        }
    }
    return text;
}

}  // namespace

std::span<const ScenarioKey> scenario_keys() {
    static const std::vector<ScenarioKey> keys = [] {
        std::vector<ScenarioKey> all;
        for (const KeyEntry& entry : key_entries()) {
            all.push_back({entry.path, entry.type, entry.meaning, entry.default_text});
        }
        return all;
    }();
    return keys;
}

std::vector<std::string> key_values(Scenario scenario, const ParticipantLookup& names) {
    std::vector<std::string> values;
    for (const KeyEntry& entry : key_entries()) {
        std::string value = entry.write(scenario, names);
        values.push_back(value.empty() ? std::string{unset_text} : std::move(value));
    }
    return values;
}

Result<Scenario> scenario_from_toml(std::string_view text, std::string_view source,
                                    const ParticipantLookup& names) {
    Scenario scenario;
    const auto read = [&](const toml::table& table) { return Reader{scenario, names}.read(table); };
    if (auto done = read_toml(text, source, read); !done) {
        if (const auto parsed = parse_toml(text);
            !parsed && parsed.error().kind == ErrorKind::input)
            done.error().advice.insert(
                0, R"(put each name in straight quotes, as in "Zoë Li" = ["Tom"], )"
                   "and write [[round]] with two brackets; ");
        return unexpected(done.error());
    }
    follow_target(scenario);
    return scenario;
}

bool is_key_set(const Scenario& scenario, std::string_view key) {
    const auto& given = scenario.keys_given;
    if (std::ranges::find(given, key) != given.end()) return true;
    const auto entry = std::ranges::find(key_entries(), key, &KeyEntry::path);
    CHECK(entry != key_entries().end(), "there is such a key");
    Scenario copy = scenario;
    const std::string value = entry->write(copy, ParticipantLookup{});
    return !value.empty() && value != entry->default_text;
}

std::string scenario_to_toml(Scenario scenario, const ParticipantLookup& names,
                             std::span<const std::string_view> left_out) {
    const std::string_view overridden =
        does_difficulty_count(scenario.network) ? "network.hashes_per_block" : "difficulty";
    std::string text;
    for (const KeyEntry& entry : key_entries()) {
        if (entry.path == overridden || std::ranges::count(left_out, entry.path) > 0) continue;
        const std::string value = entry.write(scenario, names);
        const bool is_set = entry.write(scenario, ParticipantLookup{}) != entry.default_text ||
                            std::ranges::count(scenario.keys_given, entry.path) > 0;
        if (!value.empty() && is_set) text += fmt::format("{} = {}\n", entry.path, value);
    }
    for (const KeyEntry& entry : section_entries()) {
        if (const std::string lines = entry.write(scenario, names); !lines.empty())
            text += fmt::format("\n[{}]\n{}", entry.path, lines);
    }
    for_each_table(scenario, [&](std::string_view name, const auto& entries, auto& items) {
        text += tables_to_toml(name, entries, items, names);
    });
    return text;
}

Result<void> set_scenario_key(Scenario& scenario, std::string_view key, std::string_view value,
                              std::string_view source, const ParticipantLookup& names) {
    const std::string where =
        source.empty() ? fmt::format("--set {}={}", key, value) : std::string{source};
    auto table = parse_toml(fmt::format("{} = {}", key, value));
    // A shell may have removed the quotes.
    if (!table) table = parse_toml(fmt::format("{} = '''{}'''", key, value));
    if (!table) {
        const Error& error = table.error();
        return unexpected(
            error.kind == ErrorKind::too_large
                ? Error{.where = sim::in_quotes(where), .what = error.what, .advice = error.advice}
                : Error{.where = where,
                        .what = "this is not KEY=VALUE",
                        .advice = "write for example link.loss=0.01"});
    }
    auto done = Reader{scenario, names}.read(*table);
    if (!done) done.error().where = where;
    follow_target(scenario);
    return done;
}

bool has_bare_number(std::string_view text, std::string_view key) {
    const auto table = parse_toml(text);
    return table && table->at_path(key).is_number();
}

std::optional<std::size_t> line_of_key(std::string_view text, std::string_view key) {
    const auto table = parse_toml(text);
    if (!table) return std::nullopt;
    const auto node = table->at_path(key);
    if (!node) return std::nullopt;
    return node.node()->source().begin.line;
}

}  // namespace bezant::sim
