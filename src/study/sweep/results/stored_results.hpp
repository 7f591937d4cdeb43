// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/sweep.hpp"

namespace bezant::sweep {

/// Everything that is needed to print, report and plot a sweep.
struct StoredResults {
    Plan plan;  ///< as much of it as the file has: not enough to run it
    SweepResult result;
    SweepSource source;
};

/// Reads the results that any release has stored in a folder, or in the SQLite file itself. It runs
/// nothing, needs neither plan nor scenario, and does not change what is stored. A finished sweep
/// has the means, intervals and differences of its file. An unfinished one has the means and
/// intervals of the runs that it has, and no differences.
/// With `wanted`, it reads these measures, whether the plan has named them or not.
[[nodiscard]] Result<StoredResults> read_results(const std::string& location,
                                                 const std::vector<std::string>& wanted = {});

}  // namespace bezant::sweep
