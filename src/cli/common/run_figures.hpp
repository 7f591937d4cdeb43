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
    std::vector<std::string> plots;  ///< SVG or CSV files, each named after its chart

    [[nodiscard]] bool is_empty() const { return report.empty() && plots.empty(); }
};

/// Returns the name of the chart that a file of --plot is named after.
[[nodiscard]] std::string chart_name(const std::string& plot);

/// --report and --plot.
void add_figure_flags(CLI::App& app, FigureChoice& choice);

/// Checks that each plot names one of these charts and a known format, and that the files can be
/// written. To be called before a long run begins.
[[nodiscard]] Result<void> check_figures(const FigureChoice& choice,
                                         std::span<const std::string_view> names);

/// Writes the charts that were asked for; the error says which charts there are.
[[nodiscard]] Result<void> write_plots(const FigureChoice& choice,
                                       std::span<const report::Chart> charts);

/// Writes the report, an HTML page.
[[nodiscard]] Result<void> write_report(const FigureChoice& choice, std::string_view page);

}  // namespace bezant::cli
