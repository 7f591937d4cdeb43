// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/cell_layout.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <set>

namespace bezant::sweep {

namespace {

constexpr std::size_t heat_map_side_max = 100;

using KeyIndex = std::optional<std::size_t>;

std::optional<double> number_of(const KeyValue& value) {
    if (const auto* whole = std::get_if<std::int64_t>(&value.stored))
        return static_cast<double>(*whole);
    if (const auto* number = std::get_if<double>(&value.stored)) return *number;
    return std::nullopt;
}

/// Returns where a value is on an axis of numbers. Numbers of some keys are stored as texts.
std::optional<double> position_of(const KeyValue& value) {
    const auto* text = std::get_if<std::string>(&value.stored);
    if (text == nullptr) return number_of(value);
    double number = 0;
    const auto [end, error] = std::from_chars(text->data(), text->data() + text->size(), number);
    const bool is_number = error == std::errc{} && end == text->data() + text->size();
    return is_number && std::isfinite(number) ? std::optional{number} : std::nullopt;
}

/// Whether a key has more than two numbers, whose distances equal steps would misstate.
bool has_distances(const Plan& plan, std::size_t key) {
    std::set<double> numbers;
    for (const auto& cell : plan.cells)
        if (const auto number = position_of(cell[key])) numbers.insert(*number);
    return numbers.size() > 2;
}

bool has_numbers(const Plan& plan, std::size_t key) {
    return std::ranges::all_of(
        plan.cells, [&](const auto& cell) { return position_of(cell[key]).has_value(); });
}

bool varies(const Plan& plan, std::size_t key) {
    return std::ranges::any_of(plan.cells,
                               [&](const auto& cell) { return cell[key] != plan.cells[0][key]; });
}

/// Whether all cells that have the same value of `leader` have the same value of `key`.
bool follows(const Plan& plan, std::size_t key, std::size_t leader) {
    std::map<std::string_view, std::string_view> values;
    return std::ranges::all_of(plan.cells, [&](const auto& cell) {
        return values.emplace(cell[leader].written, cell[key].written).first->second ==
               cell[key].written;
    });
}

KeyIndex key_named(const Plan& plan, const std::string& name) {
    const auto found = std::ranges::find(plan.keys, name);
    return found == plan.keys.end() ? KeyIndex{} : found - plan.keys.begin();
}

/// Returns the first key whose values are numbers and differ; else the first whose values differ.
/// It passes over the key `taken`, and those that change only with it.
KeyIndex first_free_key(const Plan& plan, KeyIndex taken) {
    KeyIndex first;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (!varies(plan, key) || (taken && follows(plan, key, *taken))) continue;
        if (has_numbers(plan, key)) return key;
        if (!first) first = key;
    }
    return first;
}

/// Returns the cells by rising values of a key; in the plan's order unless all are numbers.
std::vector<const std::vector<KeyValue>*> cells_by(const Plan& plan, std::size_t key) {
    std::vector<const std::vector<KeyValue>*> cells;
    for (const auto& cell : plan.cells) cells.push_back(&cell);
    if (has_numbers(plan, key))
        std::ranges::stable_sort(cells, {}, [&](auto* cell) { return position_of((*cell)[key]); });
    return cells;
}

/// Returns the index of a name, which is added if it is new.
std::size_t index_in(std::vector<std::string>& names, const std::string& name) {
    const auto index = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
    if (index == names.size()) names.push_back(name);
    return index;
}

/// Returns the words for a key, with the unit unless its values are shown with it.
std::string key_words(const KeyValue& value, const Words& words) {
    return std::holds_alternative<std::int64_t>(value.stored) && !words.is_share()
               ? words.with_unit()
               : words.text;
}

/// Returns the series of a cell, which is added if it is new. `keys` make the series, and `words`
/// has those of all keys.
std::size_t series_in(CellLayout& layout, const std::vector<KeyValue>& cell,
                      const std::vector<std::size_t>& keys, const std::vector<Words>& words) {
    std::vector<std::string> named;
    std::vector<std::string> values;
    for (const std::size_t key : keys) {
        values.push_back(shown_value(cell[key], words[key]));
        if (cell[key].is_set)
            named.push_back(key_words(cell[key], words[key]) + ": " + values.back());
    }
    if (named.empty() && !keys.empty()) named.emplace_back("As in the scenario");
    const std::size_t series = index_in(layout.series, fmt::format("{}", fmt::join(named, "; ")));
    if (series == layout.labels.size())
        layout.labels.push_back(fmt::format("{}", fmt::join(values, "; ")));
    return series;
}

std::string legend_title_of(const Plan& plan, const std::vector<std::size_t>& keys,
                            const std::vector<Words>& words) {
    std::vector<std::string> titles;
    for (const std::size_t key : keys) {
        const auto cell = std::ranges::find_if(
            plan.cells, [&](const auto& each) { return number_of(each[key]).has_value(); });
        titles.push_back(cell == plan.cells.end() ? words[key].text
                                                  : key_words((*cell)[key], words[key]));
    }
    return keys.empty() ? "" : fmt::format("{}:", fmt::join(titles, "; "));
}

/// Sorts the varied keys, other than `x`: those that change with it or with the chosen series are
/// named in the layout. Returns the rest, which make the series.
std::vector<std::size_t> series_keys_of(const Plan& plan, KeyIndex x, KeyIndex chosen,
                                        CellLayout& layout) {
    const bool is_number = layout.is_curve;
    std::vector<std::size_t> keys;
    if (chosen) keys.push_back(*chosen);
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (key == x || key == chosen || !varies(plan, key)) continue;
        if (chosen && follows(plan, key, *chosen)) {
            layout.unseen_keys.push_back(plan.keys[key]);
        } else if (x && follows(plan, key, *x) && (has_numbers(plan, key) || !is_number)) {
            if (layout.is_heat_map) layout.unseen_keys.push_back(plan.keys[key]);
            layout.keys += " with " + plan.keys[key];
            layout.is_curve = false;
        } else {
            keys.push_back(key);
        }
    }
    return keys;
}

/// Returns a layout that has only its axis.
CellLayout layout_along(const Plan& plan, std::size_t x, bool is_heat_map) {
    const Words words = words_of_key(plan.keys[x]);
    const bool is_number = !is_heat_map && (has_numbers(plan, x) || has_distances(plan, x));
    const bool is_share = is_number && words.is_share();
    return {.axis = {.label = !is_number ? key_words(plan.cells[0][x], words)
                              : is_share ? words.text
                                         : words.with_unit(),
                     .is_share = is_share},
            .keys = plan.keys[x],
            .is_curve = is_number,
            .is_heat_map = is_heat_map};
}

Result<void> check_size(const CellLayout& layout) {
    const std::size_t series_max = layout.is_heat_map ? heat_map_side_max : report::chart_looks;
    const std::size_t names_max = layout.is_heat_map ? heat_map_side_max : report::chart_categories;
    if (layout.series.size() <= series_max && layout.axis.categories.size() <= names_max) return {};
    return unexpected(input_error(
        fmt::format("a chart over {} would have more than {} {}, or more than {} names on its axis",
                    layout.keys.empty() ? "a measure" : layout.keys, series_max,
                    layout.is_heat_map ? "rows" : "series", names_max),
        layout.is_heat_map ? "give the keys fewer values"
                           : "vary fewer keys, or name a second key with --y for a heat map"));
}

/// Gives each cell its place. The rows and columns of a heat map are in rising order.
Result<void> place_cells(const Plan& plan, KeyIndex x, const std::vector<std::size_t>& series_keys,
                         bool is_number, CellLayout& layout) {
    std::vector<Words> words;
    for (const std::string& key : plan.keys) words.push_back(words_of_key(key));
    layout.legend_title = legend_title_of(plan, series_keys, words);
    const auto place_of = [&](const std::vector<KeyValue>& cell) -> std::optional<double> {
        if (!x || is_number) return x ? position_of(cell[*x]) : 0;
        return index_in(layout.axis.categories, shown_value(cell[*x], words[*x]));
    };
    if (layout.is_heat_map && x) {
        for (const auto* cell : cells_by(plan, *x)) {
            if (layout.axis.categories.size() <= heat_map_side_max) place_of(*cell);
        }
        for (const auto* cell : cells_by(plan, series_keys.front())) {
            if (check_size(layout)) series_in(layout, *cell, series_keys, words);
        }
    }
    for (const auto& cell : plan.cells) {
        auto& place = layout.places.emplace_back();
        if (const auto at = place_of(cell))
            place = CellLayout::Place{series_in(layout, cell, series_keys, words), *at};
        if (auto fits = check_size(layout); !fits) return fits;
    }
    return {};
}

}  // namespace

bool names_measure(const Plan& plan, const std::string& name) {
    return !name.empty() && !key_named(plan, name);
}

Result<CellLayout> layout_of(const Plan& plan, const Figure& figure) {
    const KeyIndex rows = key_named(plan, figure.y);
    const KeyIndex series = rows ? rows : key_named(plan, figure.series);
    const bool is_over_measure = names_measure(plan, figure.x);
    KeyIndex x = key_named(plan, figure.x);
    if (!x) x = first_free_key(plan, series);
    // Without an order, each cell is a series of one point.
    if (is_over_measure && x && !has_numbers(plan, *x)) x.reset();
    if (!x && !is_over_measure) {
        return unexpected(input_error(
            series ? "no other varied key is left for the x axis" : "the sweep has only one cell",
            series ? "vary a second key" : "give a key several values"));
    }
    CellLayout layout = x ? layout_along(plan, *x, rows.has_value()) : CellLayout{};
    const bool is_number = layout.is_curve;
    const auto series_keys = series_keys_of(plan, x, series, layout);
    if (rows && series_keys.size() > 1) {
        const std::string& third = plan.keys[series_keys[1]];
        return unexpected(input_error(
            fmt::format("a heat map shows two keys, and {} varies too", third),
            fmt::format("repeat the sweep with --grid {}=VALUE; that needs no new runs", third)));
    }
    if (const auto both = words_of_tied_keys(layout.keys)) layout.axis.label = both->text;
    if (auto placed = place_cells(plan, x, series_keys, is_number, layout); !placed)
        return unexpected(placed.error());
    return layout;
}

std::string shown_value(const KeyValue& value, const Words& key) {
    const auto number = number_of(value);
    if (number && key.is_share()) return fmt::format("{:g} %", 100 * *number);
    return number && key.unit == "BZT" ? value_text(value) + " BZT" : value_text(value);
}

}  // namespace bezant::sweep
