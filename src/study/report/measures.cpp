// SPDX-License-Identifier: Apache-2.0
#include "study/report/measures.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/suggestion.hpp"
#include "sim/results/wording.hpp"
#include "study/report/measure_table.hpp"
#include "study/report/population.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

namespace {

constexpr std::string_view figures_prefix = "attack.figures.";
constexpr std::string_view theory_prefix = "attack.theory.";

std::string name_within(std::string_view outer, std::string_view inner) {
    return fmt::format("{}{}{}", outer, outer.empty() ? "" : ".", inner);
}

void flatten(std::vector<Measure>& measures, const std::string& name, const json::value& value) {
    if (const json::object* object = value.if_object()) {
        for (const auto& [key, inner] : *object) flatten(measures, name_within(name, key), inner);
    } else if (const json::array* counts = value.if_array()) {
        for (const json::value& entry : *counts) {
            measures.push_back({name_within(name, entry.as_object().begin()->value().as_string()),
                                entry.at("count").to_number<double>(), MeasureKind::count});
        }
    } else if (value.is_bool()) {
        measures.push_back({name, value.get_bool() ? 1.0 : 0.0, MeasureKind::proportion});
    } else if (value.is_number()) {
        measures.push_back({name, value.to_number<double>(), MeasureKind::number});
    }
}

std::vector<Measure> measures_in(const sim::Summary& run, const sim::RelaySummary* relay) {
    json::value summary;
    add_measures(summary, run, relay);
    std::vector<Measure> measures;
    flatten(measures, "", summary);
    return measures;
}

MeasureKind kind_of(const MeasureRow& row) {
    if (row.law.kind == MeasureLaw::Kind::truth) return MeasureKind::proportion;
    const bool is_list = row.name.ends_with('*') && !row.name.starts_with("attack.");
    return is_list ? MeasureKind::count : MeasureKind::number;
}

/// Writes a number below 1,000 with up to four digits, and a larger one as a whole number.
std::string number_text(double value) {
    const double size = std::abs(value);
    if (size < 1000 || !(size < 1e18)) return fmt::format("{:.4g}", value);
    return (value < 0 ? "-" : "") + grouped(static_cast<std::uint64_t>(std::llround(size)));
}

}  // namespace

std::vector<Measure> measures_of(const sim::Summary& summary) {
    return measures_in(summary, nullptr);
}

std::vector<Measure> measures_of(const sim::RelaySummary& summary) {
    return measures_in(common_summary(summary), &summary);
}

std::vector<Measure> usual_measures(sim::Model model) {
    const sim::Summary run;
    const sim::RelaySummary relay;
    std::vector<Measure> measures;
    for (const MeasureRow& row : measure_table()) {
        if (row.read == nullptr || row.name.contains('*')) continue;
        if (row.read(run, model == sim::Model::relay ? &relay : nullptr, row.unit))
            measures.push_back({std::string{row.name}, 0, kind_of(row)});
    }
    return measures;
}

MeasureName look_up_measure(std::string_view name) {
    if (const MeasureRow* row = find_measure_row(name))
        return {true, kind_of(*row) == MeasureKind::count, {}};
    std::vector<std::string_view> known;
    for (const MeasureRow& row : measure_table()) known.push_back(row.name);
    return {false, false, std::string{nearest(name, known).value_or("")}};
}

MeasureLaw law_of(std::string_view measure, MeasureKind kind) {
    using Kind = MeasureLaw::Kind;
    const MeasureRow* row = find_measure_row(measure);
    if (row != nullptr && row->law.kind != Kind::number) return row->law;
    if (kind == MeasureKind::proportion) return {Kind::truth};
    if (kind == MeasureKind::count) return {Kind::tally};
    return {measure.ends_with("_share") ? Kind::share : Kind::number};
}

Words words_from_name(std::string_view name) {
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 4> endings{
        {{"_seconds", "s"}, {"_ms", "ms"}, {"_bytes", "bytes"}, {"_bps", "bit/s"}}};
    Words words{std::string{name}, name.ends_with("_share") ? "%" : ""};
    for (const auto& [ending, unit] : endings) {
        if (name.ends_with(ending))
            words = {std::string{name.substr(0, name.size() - ending.size())}, std::string{unit}};
    }
    std::ranges::replace_if(
        words.text, [](char letter) { return letter == '.' || letter == '_'; }, ' ');
    if (!words.text.empty() && words.text[0] >= 'a' && words.text[0] <= 'z')
        words.text[0] = static_cast<char>(words.text[0] - 'a' + 'A');
    return words;
}

Words words_of_measure(std::string_view measure) {
    if (measure.starts_with(theory_prefix)) {
        Words words = words_of_measure(
            fmt::format("{}{}", figures_prefix, measure.substr(theory_prefix.size())));
        words.text += ", by theory";
        return words;
    }
    const MeasureRow* row = find_measure_row(measure);
    if (row == nullptr) return words_from_name(measure);
    Words words{std::string{row->words}, std::string{row->unit}};
    const std::size_t star = row->name.find('*');
    if (star == row->name.npos) return words;
    std::string part{measure.substr(star, measure.size() + 1 - row->name.size())};
    if (words.text.empty()) return words_from_name(part);
    std::ranges::replace(part, '_', ' ');
    words.text.replace(words.text.find("{}"), 2, part);
    return words;
}

std::string in_lower_case(std::string words) {
    if (words.size() > 1 && words[0] >= 'A' && words[0] <= 'Z' && words[1] >= 'a')
        words[0] = static_cast<char>(words[0] - 'A' + 'a');
    return words;
}

std::string theory_of(std::string_view measure) {
    if (measure.starts_with(figures_prefix))
        return fmt::format("{}{}", theory_prefix, measure.substr(figures_prefix.size()));
    const MeasureRow* row = find_measure_row(measure);
    return row == nullptr ? "" : std::string{row->theory};
}

bool is_theory(std::string_view measure) {
    return measure.starts_with(theory_prefix) ||
           std::ranges::count(measure_table(), measure, &MeasureRow::theory) == 1;
}

std::string value_text(double value, std::string_view unit) {
    if (unit == "%") return number_text(100 * value) + " %";
    if (unit == "s" || unit == "ms")
        return sim::span_text(Duration{std::llround(value * (unit == "s" ? 1e6 : 1e3))});
    if (value == 1 && (unit == "blocks" || unit == "bytes")) unit.remove_suffix(1);
    return fmt::format("{}{}{}", number_text(value), unit.empty() ? "" : " ", unit);
}

std::vector<FigureRow> key_figures(std::span<const Measure> measures) {
    const auto value_of = [&](std::string_view name) -> std::optional<double> {
        const auto found = std::ranges::find(measures, name, &Measure::name);
        return found == measures.end() ? std::nullopt : std::optional{found->value};
    };
    std::vector<FigureRow> figures;
    for (const MeasureRow& row : measure_table()) {
        const auto value = row.key_figure == KeyFigure::no ? std::nullopt : value_of(row.name);
        if (!value || (*value == 0 && row.key_figure == KeyFigure::unless_zero)) continue;
        FigureRow figure{std::string{row.name}, std::string{row.words},
                         value_text(*value, row.unit)};
        if (row.name.contains(".left_out."))
            figure.words = "… left out: " + in_lower_case(figure.words);
        const auto population = population_measures(row.name);
        if (population && value_of(population->more_than) == 1)
            figure.value.insert(0, "more than ");
        if (const auto theory = value_of(row.theory)) figure.theory = value_text(*theory, row.unit);
        figures.push_back(std::move(figure));
    }
    return figures;
}

std::vector<FigureRow> attack_figures(const sim::AttackOutcome& attack) {
    std::vector<FigureRow> figures;
    for (const auto& [name, meaning, value, theory] : attack.figures) {
        const std::string measure = fmt::format("{}{}", figures_prefix, name);
        const Words words = meaning.empty() ? words_of_measure(measure) : Words{meaning};
        figures.push_back({measure, words.text, value_text(value, words.unit),
                           theory ? value_text(*theory, words.unit) : ""});
    }
    return figures;
}

}  // namespace bezant::report
