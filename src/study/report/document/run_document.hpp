// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>

#include "sim/relay/relay_summary.hpp"
#include "sim/summary.hpp"
#include "study/report/document/chart.hpp"
#include "study/report/people.hpp"

namespace bezant::report {

/// How a run can be repeated.
struct RunSource {
    std::string command;               ///< as it is typed into a shell
    std::string version;               ///< of the program
    std::string scenario;              ///< all settings, as a scenario file
    std::string sources;               ///< SHA-256 over the files that the run was read from
    bool needs_scenario_file = false;  ///< whether the command reads `scenario` from a file
    /// If set, `scenario` only names its other files, for this reason.
    std::optional<Error> unsaved{};
};

/// A run on one HTML page: what happened, the key figures with their intervals, charts, settings,
/// and how to repeat it.
[[nodiscard]] std::string run_document(const sim::Summary& summary, const People& people,
                                       std::span<const Chart> charts, const RunSource& source);
/// The same of a run in which participants only relay blocks.
[[nodiscard]] std::string run_document(const sim::RelaySummary& summary, const Roster& people,
                                       std::span<const Chart> charts, const RunSource& source);

}  // namespace bezant::report
