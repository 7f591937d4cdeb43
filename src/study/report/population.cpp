// SPDX-License-Identifier: Apache-2.0
#include "study/report/population.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "study/report/measure_table.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

namespace {

std::string left_out_text(std::uint64_t count, std::string_view reason) {
    return count == 0 ? "" : fmt::format("; {} left out: {}", grouped(count), reason);
}

}  // namespace

std::string population_text(const sim::Summary::Propagation& times) {
    return "of " + counted(times.samples, "arrival", "arrivals") +
           left_out_text(times.offline, "a participant was offline") +
           left_out_text(times.unobserved, "not observed");
}

std::string population_text(const sim::Summary::Confirmation& times) {
    return "of " + counted(times.samples + times.censored, "payment", "payments") +
           (times.censored == 0
                ? ""
                : fmt::format(", {} of them unconfirmed at the end", grouped(times.censored))) +
           left_out_text(times.refused, "invalid or kept secret") +
           left_out_text(times.warm_up, "made in the warm-up");
}

std::optional<PopulationMeasures> population_measures(std::string_view measure) {
    const std::string group{measure.substr(0, measure.rfind('.') + 1)};
    const MeasureRow* const times = find_measure_row(measure);
    if (times == nullptr || (times->unit != "s" && times->unit != "ms")) return std::nullopt;
    const MeasureRow* const samples = find_measure_row(group + "samples");
    if (samples == nullptr || samples->name.contains('*')) return std::nullopt;
    PopulationMeasures names{group + "samples",
                             group + "censored",
                             {},
                             fmt::format("{}more_than.{}", group, measure.substr(group.size())),
                             {}};
    if (find_measure_row(names.censored) != nullptr) {
        names.explanation = fmt::format("{} are censored, and count with their wait so far. ",
                                        words_of_measure(names.censored).text);
    }
    std::vector<std::string> reasons;
    for (const MeasureRow& row : measure_table()) {
        if (!row.name.starts_with(group + "left_out.")) continue;
        names.left_out.emplace_back(row.name);
        reasons.push_back(in_lower_case(std::string{row.words}));
    }
    names.explanation += fmt::format("Left out: {}.", fmt::join(reasons, "; "));
    return names;
}

}  // namespace bezant::report
