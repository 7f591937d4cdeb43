// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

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

}  // namespace bezant::sweep
