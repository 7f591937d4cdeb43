// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/report/document/chart.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/results/result_tables.hpp"

namespace bezant::sweep {

/// Returns the measure that a figure draws: its y, or in a heat map its z. It may be empty.
[[nodiscard]] std::string drawn_measure(const Plan& plan, const Figure& figure);

/// Checks that the parts of a figure exist in this plan, and fit together.
[[nodiscard]] Result<void> check_figure(const Plan& plan, const Figure& figure);

/// Returns the chart of a measure, with its theory, as the plan's figure says (docs/sweeps.md). The
/// results must have that measure, and the figure's x if that is one. The error says why it cannot
/// be drawn as asked.
[[nodiscard]] Result<report::Chart> chart_of(const Plan& plan, const Results& results,
                                             const std::string& measure);

/// Returns such a chart for each measure that can be drawn. A logarithmic axis that would have to
/// show 0 is linear here.
[[nodiscard]] std::vector<report::Chart> charts_of(const Plan& plan, const Results& results);

}  // namespace bezant::sweep
