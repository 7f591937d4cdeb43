// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/sweep/estimate.hpp"
#include "study/sweep/results/cell_population.hpp"
#include "study/sweep/results/cell_remarks.hpp"
#include "study/sweep/results/result_file.hpp"

namespace bezant::sweep {

/// A run that failed a check.
struct FailedRun {
    Job job;
    std::int64_t seed = 0;
    std::string error;
};

/// The results of a sweep.
struct Results {
    std::vector<KnownMeasure> measures;
    std::vector<std::vector<Estimate>> estimates;  ///< by measure, then by cell
    /// How much each cell differs from its baseline, by measure, then by cell. Empty estimates for
    /// cells that are their own baseline.
    std::vector<std::vector<Estimate>> differences;
    /// The mean of what theory expects in the runs, by measure, then by cell. Nothing where it held
    /// in too few.
    std::vector<std::vector<std::optional<double>>> theory;
    std::vector<std::uint32_t> runs;  ///< number of runs, by cell
    std::vector<FailedRun> failed;
    Remarks remarks{};
    std::vector<Population> populations{};  ///< by measure

    /// Whether any cell has a theory of the measure with this number.
    [[nodiscard]] bool has_theory(std::size_t measure) const;
};

/// Reads the results of these measures from a result file whose statistics are made.
[[nodiscard]] Results results_of(sqlite::Database& database, const Plan& plan,
                                 const std::vector<KnownMeasure>& measures);

/// Writes runs.csv, cells.csv and differences.csv (docs/sweeps.md) into this folder. An error names
/// the file.
[[nodiscard]] Result<void> write_tables(ResultFile& file, const Plan& plan, const Results& results,
                                        const std::string& folder);

}  // namespace bezant::sweep
