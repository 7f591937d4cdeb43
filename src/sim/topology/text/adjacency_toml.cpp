// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/adjacency_toml.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/neighbour_splitter.hpp"

namespace bezant::sim {

namespace {

/// Returns the keys as the text has them. A table keeps them sorted.
std::vector<const toml::key*> keys_as_written(const toml::table& table) {
    std::vector<const toml::key*> keys;
    for (const auto& [key, value] : table) keys.push_back(&key);
    std::ranges::stable_sort(keys, {}, [](const toml::key* key) {
        return std::pair{key->source().begin.line, key->source().begin.column};
    });
    return keys;
}

std::optional<std::string> neighbour_in(const toml::node& node) {
    if (const auto* name = node.as_string()) return name->get();
    const auto* number = node.as_integer();
    if (number == nullptr || number->get() < 0) return std::nullopt;
    return std::to_string(number->get());
}

std::optional<std::vector<std::string>> neighbours_in(const toml::node& node,
                                                      const NeighbourSplitter& splitter) {
    if (!node.is_array()) {
        const auto text = neighbour_in(node);
        return text ? std::optional{splitter.split(*text)} : std::nullopt;
    }
    std::vector<std::string> names;
    for (const toml::node& item : *node.as_array()) {
        auto name = neighbour_in(item);
        if (!name) return std::nullopt;
        names.push_back(*std::move(name));
    }
    return names;
}

}  // namespace

Result<std::vector<AdjacencyRow>, TopologyError> adjacency_rows(const toml::table& table) {
    NeighbourSplitter splitter;
    for (const auto& [key, value] : table)
        splitter.learn(key.str(), value.value_or(std::string_view{}));
    std::vector<AdjacencyRow> rows;
    for (const toml::key* key : keys_as_written(table)) {
        const std::size_t line = key->source().begin.line;
        auto neighbours = neighbours_in(*table.get(key->str()), splitter);
        if (!neighbours) {
            return refuse(TopologyErrorKind::malformed, line,
                          fmt::format(R"(the neighbours of {} are not a list of participants; )"
                                      R"(write ["Noor", "Olaf"], "Noor, Olaf" or [1, 2])",
                                      in_quotes(key->str())));
        }
        rows.push_back({std::string{key->str()}, *std::move(neighbours), line});
    }
    return rows;
}

}  // namespace bezant::sim
