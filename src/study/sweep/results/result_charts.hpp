// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/report/document/chart.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/results/measure_words.hpp"
#include "study/sweep/results/result_tables.hpp"

namespace bezant::sweep {

/// Checks that the cells of a plan can be drawn. The error says why not.
[[nodiscard]] Result<void> check_drawable(const Plan& plan);

/// Returns a chart for each measure that a run has, with its theory (docs/sweeps.md); none if the
/// cells cannot be drawn.
[[nodiscard]] std::vector<report::Chart> charts_of(const Plan& plan, const Results& results);

/// Returns the value of a key with these words as a figure shows it: "30 %", "80 ms".
[[nodiscard]] std::string shown_value(const KeyValue& value, const Words& key);

}  // namespace bezant::sweep
