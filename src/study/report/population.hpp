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
/// Returns "median 12 s, 90th percentile more than 600 s".
[[nodiscard]] std::string quantiles_text(const sim::Summary::Confirmation& times);

/// Whether a run has a time to finality worth a line. A short mined run ends before most of its
/// payments have their confirmations.
[[nodiscard]] bool has_time_to_show(const sim::Summary::Finality& finality);
/// Returns "time to finality", or "time to 6 confirmations".
[[nodiscard]] std::string finality_words(const sim::Summary::Finality& finality);
/// Returns "3 payments were final and then undone; 1 of them is lost".
[[nodiscard]] std::string undone_text(const sim::Summary::Finality& finality);
/// Returns "2 stalls without a confirmed payment: 12 min in all, the longest 10 min".
[[nodiscard]] std::string stalls_text(const sim::Summary::Stalls& stalls);

/// The names of the measures that give the population of another. A run may lack some.
struct PopulationMeasures {
    std::string samples;
    std::string censored;
    std::vector<std::string> left_out;
    std::string more_than;
    std::string_view explanation;  ///< sentences on the words "censored" and "left out"
};

/// Returns nothing unless the measure is a statistic of times.
[[nodiscard]] std::optional<PopulationMeasures> population_measures(std::string_view measure);

}  // namespace bezant::report
