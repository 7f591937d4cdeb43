// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "study/report/text_style.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/sweep.hpp"

namespace bezant::sweep {

/// The results as text: a table for each measure, with a row for each cell, and then the runs that
/// failed.
[[nodiscard]] std::string result_text(const report::TextStyle& style, const Plan& plan,
                                      const SweepResult& result,
                                      std::string_view folder = "FOLDER");

/// The results as one JSON object (docs/sweeps.md).
[[nodiscard]] std::string result_json(const Plan& plan, const SweepResult& result);

}  // namespace bezant::sweep
