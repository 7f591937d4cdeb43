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

/// Whether a theory held in at least 95 % of a cell's runs. Whether it holds can depend on how a
/// run went, so its mean over fewer runs would be biased.
[[nodiscard]] constexpr bool holds_in_cell(std::uint64_t runs_with_theory, std::uint64_t runs) {
    return 20 * runs_with_theory >= 19 * runs;
}

/// Fills the tables `statistics` and `differences` (docs/sweeps.md) from the stored runs.
void make_statistics(sqlite::Database& database, const Plan& plan,
                     const std::vector<KnownMeasure>& measures);

}  // namespace bezant::sweep
