// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/common/failure.hpp"
#include "study/report/document/chart.hpp"
#include "study/report/document/run_document.hpp"

namespace bezant::cli {

/// What a command writes for readers and papers when it is done.
struct FigureChoice {
    std::string report;              ///< an HTML file; empty: none
    std::vector<std::string> plots;  ///< SVG files, each named after its chart

    [[nodiscard]] bool is_empty() const { return report.empty() && plots.empty(); }
};

/// --report and --plot.
void add_figure_flags(CLI::App& app, FigureChoice& choice);

/// Whether there are such charts, and whether the files can be written: to be asked before a long
/// run begins. Without names, any chart may turn out to be there.
[[nodiscard]] Result<void> check_figures(const FigureChoice& choice,
                                         std::span<const std::string_view> names = {});

/// Writes the charts that were asked for; the error says which charts there are.
[[nodiscard]] Result<void> write_plots(const FigureChoice& choice,
                                       std::span<const report::Chart> charts);

/// Writes the report, an HTML page.
[[nodiscard]] Result<void> write_report(const FigureChoice& choice, std::string_view page);

}  // namespace bezant::cli
