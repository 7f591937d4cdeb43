// SPDX-License-Identifier: Apache-2.0
// The tables of a scenario whose keys the user chooses.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>

#include "sim/scenario/scenario_keys.hpp"
#include "sim/scenario/scenario_values.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/adjacency_toml.hpp"

namespace bezant::sim {

namespace {

/// Returns a name as a key of TOML: in quotes, unless it can do without.
std::string toml_key(const std::string& name) {
    constexpr std::string_view bare =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";
    return !name.empty() && name.find_first_not_of(bare) == name.npos ? name : text().write(name);
}

/// Returns what to do if a key of a table is one of the scenario, which TOML has put there because
/// it stands below the table's title; otherwise nothing.
std::optional<std::string> advice_for_stray(std::string_view key) {
    const auto is_same = [&](const KeyEntry& entry) {
        return entry.path.substr(0, entry.path.find('.')) == key;
    };
    if (std::ranges::none_of(key_entries(), is_same) && key != "balances") return std::nullopt;
    return fmt::format("move the line of {} above the first [table]", key);
}

Result<void> read_neighbours(Scenario& scenario, const toml::node& node,
                             const ParticipantLookup& /*names*/) {
    if (!node.is_table())
        return wrong_value(
            R"(write [neighbours], and below it lines such as Ann = ["Ben", "Eve"])");
    for (const auto& [name, value] : *node.as_table()) {
        const auto advice = value.is_array() ? std::nullopt : advice_for_stray(name.str());
        if (advice) return error_at(value, {}, *advice);
    }
    auto rows = adjacency_rows(*node.as_table());
    if (!rows) return unexpected(Error{.advice = rows.error().message, .line = rows.error().line});
    std::vector<AdjacencyRow>& all = scenario.topology.neighbours;
    const std::size_t earlier = all.size();
    for (AdjacencyRow& row : *rows) {
        const auto before = std::span{all}.first(earlier);
        const auto same = std::ranges::find(before, row.name, &AdjacencyRow::name);
        (same == before.end() ? all.emplace_back() : *same) = std::move(row);
    }
    return {};
}

std::string neighbours_text(Scenario& scenario, const ParticipantLookup& /*names*/) {
    std::string lines;
    for (const AdjacencyRow& row : scenario.topology.neighbours) {
        std::vector<std::string> quoted;
        for (const std::string& name : row.neighbours) quoted.push_back(text().write(name));
        lines += fmt::format("{} = [{}]\n", toml_key(row.name), fmt::join(quoted, ", "));
    }
    return lines;
}

Result<void> read_balances(Scenario& scenario, const toml::node& node,
                           const ParticipantLookup& names) {
    if (!node.is_table())
        return wrong_value(
            "write names and amounts, such as { Ann = 50, Ben = 20 }; network.allocation gives "
            "everybody the same");
    for (const auto& [name, value] : *node.as_table()) {
        const auto who = names.number_of(name.str());
        const auto balance = amount().read(value);
        if (!who || !balance)
            return error_at(value, {},
                            advice_for_stray(name.str())
                                .value_or((who ? balance.error() : who.error()).advice));
        scenario.network.balances[*who] = *balance;
    }
    return {};
}

std::string balances_text(Scenario& scenario, const ParticipantLookup& names) {
    std::string lines;
    for (const auto& [who, balance] : scenario.network.balances)
        lines += fmt::format("{} = {}\n", toml_key(names.name_of(who)), amount().write(balance));
    return lines;
}

Result<void> read_files(Scenario& scenario, const toml::node& node,
                        const ParticipantLookup& /*names*/) {
    constexpr std::string_view advice = R"(write [files], and below it "NAME" = 'TEXT')";
    if (!node.is_table()) return wrong_value(std::string{advice});
    for (const auto& [name, value] : *node.as_table()) {
        if (!value.is_string()) return error_at(value, {}, advice);
        scenario.files[std::string{name.str()}] = value.as_string()->get();
    }
    return {};
}

/// Writes a text line by line, unless TOML would not read that back as it is.
std::string long_string(const std::string& content) {
    std::string others = content;
    std::erase_if(others, [](char sign) { return sign == '\n' || sign == '\t'; });
    const bool is_literal =
        !content.contains("'''") && !content.ends_with('\'') && !has_control_character(others);
    return is_literal ? fmt::format("'''\n{}'''", content) : text().write(content);
}

std::string files_text(Scenario& scenario, const ParticipantLookup& /*names*/) {
    std::string lines;
    for (const auto& [name, content] : scenario.files)
        lines += fmt::format("{} = {}\n", toml_key(name), long_string(content));
    return lines;
}

}  // namespace

const std::vector<KeyEntry>& section_entries() {
    static const std::vector<KeyEntry> entries = {
        {"neighbours", {}, {}, {}, read_neighbours, neighbours_text},
        {"balances", {}, {}, {}, read_balances, balances_text},
        {"files", {}, {}, {}, read_files, files_text},
    };
    return entries;
}

}  // namespace bezant::sim
