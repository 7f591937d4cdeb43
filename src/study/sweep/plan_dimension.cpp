// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/plan_dimension.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>
#include <optional>
#include <set>

#include "core/text/toml_reader.hpp"
#include "study/report/text_style.hpp"

namespace bezant::sweep {

namespace {

constexpr std::string_view list_it_once = "list each once; for more runs of a cell use 'seeds'";

std::vector<std::string> written_values(const std::vector<KeyValue>& step) {
    std::vector<std::string> written;
    for (const KeyValue& value : step) written.push_back(value.written);
    return written;
}

/// Returns the first step that equals an earlier one.
std::optional<std::size_t> repeated_step(const Dimension& dimension) {
    std::set<std::vector<std::string>> seen;
    for (std::size_t step = 0; step < dimension.steps.size(); ++step) {
        if (!seen.insert(written_values(dimension.steps[step])).second) return step;
    }
    return std::nullopt;
}

/// Returns the number of keys if the dimension does not have this one.
std::size_t column_of(const Dimension& dimension, const std::string& key) {
    return static_cast<std::size_t>(std::ranges::find(dimension.keys, key, &KeyNode::key) -
                                    dimension.keys.begin());
}

}  // namespace

void Dimension::add(const KeyNode& key, std::vector<KeyValue> values) {
    keys.push_back(key);
    steps.resize(values.size());
    for (std::size_t i = 0; i < values.size(); ++i) steps[i].push_back(std::move(values[i]));
}

Result<Dimension> tied_dimension(std::span<const KeyNode> keys) {
    Dimension dimension;
    for (const KeyNode& key : keys) {
        auto values = values_of(key);
        if (!values) return unexpected(values.error());
        if (!dimension.keys.empty() && values->size() != dimension.steps.size()) {
            return error_at(*key.node,
                            fmt::format("'{}' has {}, but '{}' has {}", key.key,
                                        report::counted(values->size(), "value", "values"),
                                        keys.front().key, dimension.steps.size()),
                            "give tied keys the same number of values");
        }
        dimension.add(key, *std::move(values));
    }
    const auto step = repeated_step(dimension);
    if (!step) return dimension;
    const auto written = written_values(dimension.steps[*step]);
    return error_at(
        *keys.front().node,
        fmt::format("the {} {} is listed twice", keys.size() == 1 ? "value" : "combination",
                    fmt::join(written, ", ")),
        list_it_once);
}

Result<Dimension> listed_dimension(const toml::array& tables) {
    Dimension dimension;
    dimension.steps.resize(tables.size());
    for (std::size_t step = 0; step < tables.size(); ++step) {
        for (const KeyNode& key : keys_below(*tables[step].as_table())) {
            auto value = cell_value_of(key);
            if (!value) return unexpected(value.error());
            const std::size_t column = column_of(dimension, key.key);
            if (column == dimension.keys.size())
                dimension.add(key, std::vector(tables.size(), KeyValue::not_set()));
            if (dimension.steps[step][column].is_set) {
                return error_at(*key.node, fmt::format("'{}' is set twice in this cell", key.key),
                                "set it once");
            }
            dimension.steps[step][column] = *std::move(value);
        }
    }
    const auto step = repeated_step(dimension);
    if (!step) return dimension;
    return error_at(tables[*step], "this cell is listed twice", list_it_once);
}

Result<std::size_t> step_with(const Dimension& dimension, std::span<const KeyNode> values) {
    std::vector<std::size_t> steps(dimension.steps.size());
    std::iota(steps.begin(), steps.end(), std::size_t{0});
    std::string named;
    for (const KeyNode& key : values) {
        const auto value = cell_value_of(key);
        if (!value) return unexpected(value.error());
        const std::size_t column = column_of(dimension, key.key);
        std::erase_if(steps,
                      [&](std::size_t step) { return dimension.steps[step][column] != *value; });
        named += fmt::format("{}{} = {}", named.empty() ? "" : " and ", key.key, value->written);
        if (steps.empty()) {
            return error_at(*key.node, fmt::format("no cell has {}", named),
                            "name values that the plan lists");
        }
    }
    if (steps.size() == 1) return steps.front();
    return error_at(*values.back().node,
                    fmt::format("{} listed cells or tied values have {}", steps.size(), named),
                    "add a key that tells them apart");
}

}  // namespace bezant::sweep
