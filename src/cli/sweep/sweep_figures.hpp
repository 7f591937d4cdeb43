// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "cli/common/run_figures.hpp"
#include "study/sweep/results/stored_results.hpp"

namespace bezant::cli {

/// The charts and the report that the command line asks of a sweep.
struct SweepFigures {
    FigureChoice files;
    sweep::Figure flags;  ///< each part that is set replaces that of the plan's figure

    /// Adds --report, --plot, and a flag for each part of the figure.
    void add_flags(CLI::App& app);

    /// Checks what can be checked before the runs.
    [[nodiscard]] Result<void> check(const sweep::Plan& plan) const;

    /// Writes the files. Measures that `stored` lacks are read from `location`.
    [[nodiscard]] Result<void> write(sweep::StoredResults stored,
                                     const std::string& location) const;
};

}  // namespace bezant::cli
