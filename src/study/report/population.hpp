// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/summary.hpp"

namespace bezant::report {

// What a statistic of times counts, and what it leaves out (docs/method.md).

/// Returns "of 812 arrivals; 88 left out: a participant was offline".
[[nodiscard]] std::string population_text(const sim::Summary::Propagation& times);
/// Returns "of 900 payments, 770 of them unconfirmed at the end".
[[nodiscard]] std::string population_text(const sim::Summary::Confirmation& times);

/// The names of the measures that give the population of another. A run may lack some.
struct PopulationMeasures {
    std::string samples;
    std::string censored;
    std::vector<std::string> left_out;
    std::string more_than;
    std::string explanation;  ///< sentences on the words "censored" and "left out"
};

/// Returns nothing unless the measure is a statistic of times.
[[nodiscard]] std::optional<PopulationMeasures> population_measures(std::string_view measure);

}  // namespace bezant::report
