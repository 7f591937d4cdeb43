// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/relay/relay_summary.hpp"
#include "sim/scenario.hpp"
#include "sim/summary.hpp"

namespace bezant::report {

enum class MeasureKind : std::uint8_t {
    number,
    proportion,  ///< true or false, as 1 or 0; its mean is a chance
    count,       ///< an entry of a list of counts; 0 for a run without it
};

/// A number from the result of a run.
struct Measure {
    std::string name;  ///< "propagation.p50_ms"
    double value = 0;
    MeasureKind kind = MeasureKind::number;

    friend bool operator==(const Measure&, const Measure&) = default;
};

/// Returns the measures that a run has, in the order of measure_table(). The name of a measure is
/// the path to it in the summary's JSON.
[[nodiscard]] std::vector<Measure> measures_of(const sim::Summary& summary);
/// Returns the same for a run that only relays blocks.
[[nodiscard]] std::vector<Measure> measures_of(const sim::RelaySummary& summary);

/// Returns the measures that any run of a model has if it has samples for them. Their values mean
/// nothing.
[[nodiscard]] std::vector<Measure> usual_measures(sim::Model model);

/// Whether a measure of this name can exist, and a similar name if not.
struct MeasureName {
    bool can_be = false;
    bool is_count = false;  ///< an entry of a list of counts
    std::string suggestion;
};
/// Looks up the name of a measure.
[[nodiscard]] MeasureName look_up_measure(std::string_view name);

/// A measure or a key as people read it.
struct Words {
    std::string text;    ///< begins with a capital letter: "Median time to confirmation"
    std::string unit{};  ///< "ms", "%"; empty for plain numbers

    /// Whether values go from 0 to 1, and are shown as percentages.
    [[nodiscard]] bool is_share() const { return unit == "%"; }
    /// Returns "Text (unit)".
    [[nodiscard]] std::string with_unit() const {
        return unit.empty() ? text : text + " (" + unit + ")";
    }
};

/// Makes "Queue wait" and "ms" of "queue.wait_ms".
[[nodiscard]] Words words_from_name(std::string_view name);
/// Returns the words for a measure. Those of an unknown one are made from its name.
[[nodiscard]] Words words_of_measure(std::string_view measure);
/// Returns words as they stand within a sentence, without the capital letter.
[[nodiscard]] std::string in_lower_case(std::string words);

/// Returns the measure that says what theory expects of this one; empty if there is none.
[[nodiscard]] std::string theory_of(std::string_view measure);
/// Whether a measure is the theory of another one.
[[nodiscard]] bool is_theory(std::string_view measure);

/// Writes a value with its unit: "51.49 %" for 0.51485, "2 min 5 s", "1,204 bytes", "1.674".
[[nodiscard]] std::string value_text(double value, std::string_view unit);

/// A measure of one run, as a line of a report.
struct FigureRow {
    std::string name;
    std::string words;
    std::string value;
    std::string theory{};  ///< empty if there is none
};
/// Returns the key figures among the measures of a run.
[[nodiscard]] std::vector<FigureRow> key_figures(std::span<const Measure> measures);
/// Returns the figures of an attack. One with a `meaning` has that as its words.
[[nodiscard]] std::vector<FigureRow> attack_figures(const sim::AttackOutcome& attack);

}  // namespace bezant::report
