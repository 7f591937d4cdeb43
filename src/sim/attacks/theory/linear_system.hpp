// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

namespace bezant::sim {

/// Solves x = a + M x for several right-hand sides a, by elimination without pivoting. Row i of
/// `chances` has M(i, j), the chance to come from i to j, and column i of `rewards` has a. The
/// chances of a row must add up to at most one, and from every row there must be a way out. Takes
/// time cubic in the number of rows.
[[nodiscard]] std::vector<std::vector<double>> solve_returns(
    std::vector<std::vector<double>> chances, std::vector<std::vector<double>> rewards);

}  // namespace bezant::sim
