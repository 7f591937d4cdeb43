// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/sweep/estimate.hpp"
#include "study/sweep/results/cell_remarks.hpp"
#include "study/sweep/results/result_file.hpp"

namespace bezant::sweep {

/// The times behind a statistic, added up over the runs of a cell.
struct CellPopulation {
    std::uint64_t samples = 0;
    std::uint64_t censored = 0;
    std::uint64_t left_out = 0;
    std::uint64_t more_than = 0;  ///< runs whose value is a lower bound; then the mean is one, too
};

/// The population of one measure, by cell.
struct Population {
    /// Empty if the measure is no statistic of times, or its release did not store these counts.
    std::vector<CellPopulation> cells;

    [[nodiscard]] CellPopulation sum() const;
    /// Whether any time is censored or left out. Tables then show the population.
    [[nodiscard]] bool is_partial() const { return sum().censored + sum().left_out > 0; }
    [[nodiscard]] bool is_bound(std::size_t cell) const {
        return !cells.empty() && cells[cell].more_than > 0;
    }
    /// Returns the samples, the censored times and those left out, as fields of a table.
    [[nodiscard]] std::vector<std::string> fields(std::size_t cell) const;
};

[[nodiscard]] Population population_in(sqlite::Database& database, const Plan& plan,
                                       const std::string& measure);

/// Returns sentences on the whole population of a measure, which must have one.
[[nodiscard]] std::string population_note(const Population& population, const std::string& measure);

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
