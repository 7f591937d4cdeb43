// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario_file.hpp"

#include <fmt/format.h>

#include <toml++/toml.h>

#include <algorithm>

#include "core/base/check.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/scenario/scenario_keys.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

std::string join(std::string_view prefix, std::string_view key) {
    return prefix.empty() ? std::string{key} : fmt::format("{}.{}", prefix, key);
}

/// Reads a text into a scenario, key by key. Stops at the first error.
class Reader {
public:
    explicit Reader(Scenario& scenario) : scenario_(scenario) {}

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
        for (const KeyEntry& entry : key_entries()) {
            if (entry.path == path) {
                scenario_.keys_given.push_back(entry.path);
                return take(entry.read(scenario_, node), path, node);
            }
            if (node.is_table() && entry.path.starts_with(path + ".")) {
                return read(*node.as_table(), path);
            }
        }
        return unknown(path, node);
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
            if (auto done = take(entry->read(item, node), path, node); !done) return done;
        }
        return {};
    }

    static Result<void> take(const Result<void>& outcome, std::string_view path,
                             const toml::node& node) {
        if (outcome) return {};
        return wrong_value_at(node, path, outcome.error().advice);
    }

    Result<void> unknown(std::string_view path, const toml::node& node) const {
        std::vector<std::string> names;
        for (const KeyEntry& entry : key_entries()) names.emplace_back(entry.path);
        for_each_table(scenario_, [&](std::string_view name, const auto& entries, auto& /*items*/) {
            for (const auto& entry : entries) names.push_back(join(name, entry.path));
        });
        return unknown_key_at(node, path, names,
                              "docs/scenarios.md lists all keys; so does 'bezant simulate --keys'");
    }

    Scenario& scenario_;
};

template <class Item>
std::string tables_to_toml(std::string_view name, const std::vector<TableKeyEntry<Item>>& entries,
                           std::vector<Item>& items) {
    std::string text;
    Item defaults;
    for (Item& item : items) {
        text += fmt::format("\n[[{}]]\n", name);
        for (const TableKeyEntry<Item>& entry : entries) {
            const std::string value = entry.write(item);
            if (entry.is_needed || (!value.empty() && value != entry.write(defaults)))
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

Result<Scenario> scenario_from_toml(std::string_view text, std::string_view source) {
    Scenario scenario;
    const auto read = [&](const toml::table& table) { return Reader{scenario}.read(table); };
    if (auto done = read_toml(text, source, read); !done) return unexpected(done.error());
    return scenario;
}

bool is_key_set(const Scenario& scenario, std::string_view key) {
    const auto& given = scenario.keys_given;
    if (std::ranges::find(given, key) != given.end()) return true;
    const auto entry = std::ranges::find(key_entries(), key, &KeyEntry::path);
    CHECK(entry != key_entries().end(), "there is such a key");
    Scenario copy = scenario;
    const std::string value = entry->write(copy);
    return !value.empty() && value != entry->default_text;
}

std::string scenario_to_toml(Scenario scenario) {
    std::string text;
    for (const KeyEntry& entry : key_entries()) {
        const std::string value = entry.write(scenario);
        if (!value.empty() && is_key_set(scenario, entry.path))
            text += fmt::format("{} = {}\n", entry.path, value);
    }
    for_each_table(scenario, [&](std::string_view name, const auto& entries, auto& items) {
        text += tables_to_toml(name, entries, items);
    });
    return text;
}

Result<void> set_scenario_key(Scenario& scenario, std::string_view key, std::string_view value,
                              std::string_view source) {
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
                        .advice = "write for example --set link.loss=0.01"});
    }
    auto done = Reader{scenario}.read(*table);
    if (!done) done.error().where = where;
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
