// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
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

/// Returns all numbers of the summary's JSON object, in its order. The name of a measure is the
/// path to it (docs/sweeps.md). What is added to the summary is a measure at once.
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

}  // namespace bezant::report
