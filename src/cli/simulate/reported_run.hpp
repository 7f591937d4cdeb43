// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/common/command.hpp"
#include "cli/common/run_figures.hpp"
#include "cli/common/terminal.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "study/report/round_report.hpp"

namespace bezant::cli {

/// What a run prints and writes.
struct ReportOptions {
    sim::ScenarioChoice choice;
    std::string out;
    std::string save;
    FigureChoice figures;
    report::ReportChoice report;
    bool json = false;
    bool arrivals = false;
    Colour colour = Colour::automatic;
};

/// Runs one simulation of either model, and reports it.
[[nodiscard]] ExitCode run_and_report(const sim::LoadedScenario& loaded,
                                      const ReportOptions& options);

}  // namespace bezant::cli
