// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "cli/common/exit_code.hpp"
#include "cli/common/run_figures.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "study/report/text_style.hpp"

namespace bezant::cli {

struct RelayOptions {
    std::string out;  ///< folder for the summary and the tables; empty: write no files
    bool arrivals = false;
    FigureChoice figures;
    report::RunSource source;
    bool json = false;
    report::TextStyle style;
};

/// Runs a scenario whose participants only relay blocks, prints the results, and returns the exit
/// code.
[[nodiscard]] ExitCode simulate_relay(const sim::LoadedScenario& loaded,
                                      const RelayOptions& options);

}  // namespace bezant::cli
