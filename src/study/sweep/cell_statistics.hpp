// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "study/report/measures.hpp"
#include "study/sweep/plan.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::sweep {

/// A measure in the result file.
struct KnownMeasure {
    std::string name;
    report::MeasureKind kind{};
};

/// Adds these measures to the tables `statistics` and `differences` (docs/sweeps.md), from the
/// stored runs.
void make_statistics(sqlite::Database& database, const Plan& plan,
                     const std::vector<KnownMeasure>& measures);

}  // namespace bezant::sweep
