// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "core/text/json.hpp"
#include "study/report/measure_law.hpp"

namespace bezant::report {

/// Whether the report of a single run lists a measure.
enum class KeyFigure : std::uint8_t { no, yes, unless_zero };

/// All that is known of a measure. The JSON of a run, its reports, sweeps and the page read it
/// here, and docs/measures.md is generated from it.
struct MeasureRow {
    /// Its path in the JSON. A "*" stands for any part, which replaces "{}" in the words.
    std::string_view name;
    std::string_view unit;   ///< as in Words
    std::string_view words;  ///< as in Words
    /// Whole sentences that define what the words leave open, for `bezant simulate --measures`.
    std::string_view note{};
    /// Returns its value, which is null without samples; nothing if such a run lacks the member.
    /// With a "*" the value is an object with a member for each part, or a list of counts.
    /// `relay` is null in a run of full nodes. An attack's figures are all read by one row.
    std::optional<json::value> (*read)(const sim::Summary& run, const sim::RelaySummary* relay,
                                       std::string_view unit) = nullptr;
    MeasureLaw law{};
    KeyFigure key_figure = KeyFigure::no;
    std::string_view theory{};  ///< the measure that says what theory expects of this one
};

/// Returns the rows in the order in which measures are shown.
[[nodiscard]] std::span<const MeasureRow> measure_table();

/// Returns the first row that fits this name, or null.
[[nodiscard]] const MeasureRow* find_measure_row(std::string_view name);

/// Returns the part of a relay model's summary that both models have. It is `run` for `read`.
[[nodiscard]] sim::Summary common_summary(const sim::RelaySummary& relay);

/// Writes all measures of a run into its JSON object.
void add_measures(json::value& summary, const sim::Summary& run, const sim::RelaySummary* relay);

}  // namespace bezant::report
