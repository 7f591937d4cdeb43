// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "study/report/document/chart.hpp"
#include "study/sweep/sweep.hpp"

namespace bezant::sweep {

/// The sweep on one HTML page: charts, a table for each measure, and how to repeat it.
[[nodiscard]] std::string sweep_document(const Plan& plan, const SweepResult& result,
                                         std::span<const report::Chart> charts,
                                         const SweepSource& source);

}  // namespace bezant::sweep
