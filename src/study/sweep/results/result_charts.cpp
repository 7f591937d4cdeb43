// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_charts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <set>

namespace bezant::sweep {

namespace {

using report::ChartSeries;

constexpr std::size_t categories_max = 12;  ///< more labels do not fit below a chart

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

/// Returns the first key whose values are numbers and differ; else the first whose values differ.
std::optional<std::size_t> x_key_of(const Plan& plan) {
    std::optional<std::size_t> first;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (!varies(plan, key)) continue;
        if (has_numbers(plan, key)) return key;
        if (!first) first = key;
    }
    return first;
}

/// Returns the index of a name, which is added if it is new.
std::size_t index_in(std::vector<std::string>& names, const std::string& name) {
    const auto index = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
    if (index == names.size()) names.push_back(name);
    return index;
}

/// Where the cells are in each chart of a sweep.
struct CellLayout {
    report::ChartAxis axis;
    std::string keys;      ///< the key of the axis, and those that change with it
    bool is_curve = true;  ///< whether a line between neighbouring points has a meaning
    std::vector<std::string> series{};  ///< names; one empty name if no key makes series
    std::vector<std::string> labels{};  ///< of the series: their values without the keys
    std::string legend_title{};
    struct Place {
        std::size_t series = 0;
        double x = 0;
    };
    std::vector<std::optional<Place>> places{};  ///< by cell; nothing if its x is no number
};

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

Result<CellLayout> layout_of(const Plan& plan) {
    const auto x = x_key_of(plan);
    if (!x)
        return unexpected(input_error("the sweep has only one cell", "give a key several values"));
    std::vector<Words> words;
    for (const std::string& key : plan.keys) words.push_back(words_of_key(key));
    const bool is_number = has_numbers(plan, *x) || has_distances(plan, *x);
    const bool is_share = is_number && words[*x].is_share();
    CellLayout layout{
        .axis = {.label = is_number && !is_share ? words[*x].with_unit() : words[*x].text,
                 .is_share = is_share},
        .keys = plan.keys[*x],
        .is_curve = is_number};
    std::vector<std::size_t> series_keys;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (key == *x || !varies(plan, key)) continue;
        if (follows(plan, key, *x) && (has_numbers(plan, key) || !is_number)) {
            layout.keys += " with " + plan.keys[key];
            layout.is_curve = false;
        } else {
            series_keys.push_back(key);
        }
    }
    if (const auto both = words_of_tied_keys(layout.keys)) layout.axis.label = both->text;
    layout.legend_title = legend_title_of(plan, series_keys, words);
    for (const auto& cell : plan.cells) {
        auto& categories = layout.axis.categories;
        auto& place = layout.places.emplace_back();
        const auto at =
            is_number ? position_of(cell[*x])
                      : static_cast<double>(index_in(categories, shown_value(cell[*x], words[*x])));
        if (at) place = CellLayout::Place{series_in(layout, cell, series_keys, words), *at};
        if (layout.series.size() > report::chart_looks || categories.size() > categories_max) {
            return unexpected(input_error(
                fmt::format("a chart over {} would have more than {} series, or more than {} names "
                            "on its axis",
                            plan.keys[*x], report::chart_looks, categories_max),
                "vary fewer keys, or draw cells.csv with another program"));
        }
    }
    return layout;
}

/// Returns the results and the theory of one series, either of which may have no points.
std::array<ChartSeries, 2> series_of(const CellLayout& layout, std::size_t series,
                                     const Results& results, std::size_t measure) {
    using Mark = ChartSeries::Mark;
    const std::string& name = layout.series[series];
    const bool is_joined = layout.is_curve && !results.has_theory(measure);
    ChartSeries measured{.name = name.empty() ? "Simulated" : name,
                         .mark = is_joined ? Mark::joined_points : Mark::points,
                         .look = series,
                         .points = {},
                         .label = layout.labels[series]};
    ChartSeries theory{.name = name.empty() ? "Theory" : name + " (theory)",
                       .mark = layout.axis.categories.empty() ? Mark::joined_points : Mark::points,
                       .look = series,
                       .is_theory = true,
                       .points = {},
                       .label = "Theory"};
    std::multimap<double, std::size_t> cells;
    for (std::size_t cell = 0; cell < layout.places.size(); ++cell) {
        if (const auto& place = layout.places[cell]; place && place->series == series)
            cells.emplace(place->x, cell);
    }
    bool follows_gap = false;  // a line would claim a value for a cell that has no theory
    for (const auto& [x, cell] : cells) {
        if (const Estimate& estimate = results.estimates[measure][cell]; estimate.mean) {
            measured.points.push_back(
                {.x = x,
                 .y = *estimate.mean,
                 .interval = estimate.interval,
                 .is_ringed = !results.remarks[cell].deviations.empty(),
                 .is_lower_bound = results.populations[measure].is_bound(cell)});
        }
        const auto& expected = results.theory[measure][cell];
        if (expected) theory.points.push_back({.x = x, .y = *expected, .follows_gap = follows_gap});
        follows_gap = !expected;
    }
    return {std::move(measured), std::move(theory)};
}

std::string caption_of(const CellLayout& layout, const std::string& measure) {
    std::string caption =
        fmt::format("Means of {} over the runs of each cell, with 95 % intervals, by {}.", measure,
                    layout.keys);
    if (std::ranges::any_of(layout.places, [](const auto& place) { return !place; }))
        caption += " Cells in which that is no number are not drawn.";
    return caption;
}

report::Chart chart_of(const CellLayout& layout, const Results& results, std::size_t measure) {
    const std::string& name = results.measures[measure].name;
    const Words words = words_of_measure(name);
    report::Chart chart{.name = name,
                        .title = words.text,
                        .caption = caption_of(layout, name),
                        .x = layout.axis,
                        .y = {.label = words.is_share() ? words.text : words.with_unit(),
                              .is_share = words.is_share()},
                        .series = {},

                        .legend_title = layout.legend_title};
    if (const std::string line = deviations_line(results.remarks); !line.empty())
        chart.notes.push_back(line + ". A ring marks their cells.");
    const Population& population = results.populations[measure];
    if (population.sum().more_than > 0) chart.notes.emplace_back("An arrow marks a lower bound.");
    if (population.is_partial())
        chart.notes.push_back(population_note(population, name));
    else if (!population.cells.empty())
        chart.caption += ' ' + population_note(population, name);
    for (std::size_t series = 0; series < layout.series.size(); ++series) {
        for (ChartSeries& drawn : series_of(layout, series, results, measure)) {
            if (!drawn.points.empty()) chart.series.push_back(std::move(drawn));
        }
    }
    return chart;
}

}  // namespace

Result<void> check_drawable(const Plan& plan) {
    const auto layout = layout_of(plan);
    if (!layout) return unexpected(layout.error());
    return {};
}

std::vector<report::Chart> charts_of(const Plan& plan, const Results& results) {
    const auto layout = layout_of(plan);
    if (!layout) return {};
    std::vector<report::Chart> charts;
    for (std::size_t measure = 0; measure < results.measures.size(); ++measure) {
        report::Chart chart = chart_of(*layout, results, measure);
        if (!chart.series.empty()) charts.push_back(std::move(chart));
    }
    return charts;
}

std::string shown_value(const KeyValue& value, const Words& key) {
    const auto number = number_of(value);
    if (number && key.is_share()) return fmt::format("{:g} %", 100 * *number);
    return number && key.unit == "BZT" ? value_text(value) + " BZT" : value_text(value);
}

}  // namespace bezant::sweep
