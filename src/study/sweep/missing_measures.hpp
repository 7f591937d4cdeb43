// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/results/result_tables.hpp"

namespace bezant::sweep {

/// The settings of a scenario that decide which measures its runs have.
struct RunKind {
    sim::Model model{};
    bool has_attack = false;
    bool has_compact_blocks = false;

    friend auto operator<=>(const RunKind&, const RunKind&) = default;
};

[[nodiscard]] RunKind run_kind_of(const sim::Scenario& scenario);

/// Refuses a plan that names a measure that no run of these kinds can have.
[[nodiscard]] Result<void> check_measures(const Plan& plan, const std::vector<RunKind>& kinds);

/// Returns an error that names the measures that no run has, though some runs ended well.
[[nodiscard]] Result<void> check_measures(const Results& results);

/// Returns a warning for each measure that the plan names and that only some cells have, or that is
/// an entry of a list of counts that no run has, or only a lower bound; and for each axis that
/// has changed no measure.
[[nodiscard]] std::vector<std::string> measure_warnings(const Plan& plan, const Results& results);

}  // namespace bezant::sweep
