// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/missing_measures.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "study/report/measures.hpp"

namespace bezant::sweep {

namespace {

bool is_fixed_measure(sim::Model model, std::string_view name) {
    const auto measures = model == sim::Model::relay ? report::measures_of(sim::RelaySummary{})
                                                     : report::measures_of(sim::Summary{});
    return std::ranges::find(measures, name, &report::Measure::name) != measures.end();
}

/// Returns what a run needs to have this measure; empty if one of this kind may have it.
std::string_view need_for(std::string_view measure, const RunKind& kind) {
    if (is_fixed_measure(kind.model, measure)) return {};
    if (measure.starts_with("attack.")) return kind.has_attack ? "" : "an attack: set attack.kind";
    const bool is_compact = measure.starts_with("compact_blocks.");
    if (kind.model == sim::Model::relay) {
        const bool needs_ledger = is_compact || is_fixed_measure(sim::Model::ledger, measure) ||
                                  measure.starts_with("confirmation.") ||
                                  report::look_up_measure(measure).is_count;
        return needs_ledger ? "model = \"ledger\"" : "";
    }
    if (is_compact) return kind.has_compact_blocks ? "" : "participant.block_relay = \"compact\"";
    return is_fixed_measure(sim::Model::relay, measure) ? "model = \"relay\"" : "";
}

/// Returns the cells in which a run ended well.
std::vector<std::uint32_t> cells_with_good_runs(const Results& results) {
    std::vector<std::uint32_t> good = results.runs;
    for (const FailedRun& run : results.failed) --good[run.job.cell];
    std::vector<std::uint32_t> cells;
    for (std::uint32_t cell = 0; cell < good.size(); ++cell) {
        if (good[cell] > 0) cells.push_back(cell);
    }
    return cells;
}

std::vector<std::uint32_t> cells_without(std::vector<std::uint32_t> cells,
                                         const std::vector<Estimate>& estimates) {
    std::erase_if(cells, [&](std::uint32_t cell) { return estimates[cell].runs > 0; });
    return cells;
}

}  // namespace

RunKind run_kind_of(const sim::Scenario& scenario) {
    return {.model = scenario.model,
            .has_attack = scenario.attack.kind != sim::AttackKind::none,
            .has_compact_blocks = scenario.participant.block_relay == BlockRelay::compact};
}

Result<void> check_measures(const Plan& plan, const std::vector<RunKind>& kinds) {
    const std::set<RunKind> different(kinds.begin(), kinds.end());
    std::vector<std::string> measures = plan.measures;
    if (plan.stop) measures.push_back(plan.stop->measure);
    for (const std::string& measure : measures) {
        const auto may_have_it = [&](const RunKind& kind) {
            return need_for(measure, kind).empty();
        };
        if (different.empty() || std::ranges::any_of(different, may_have_it)) continue;
        return unexpected(
            input_error(fmt::format("no run of this sweep can have the measure '{}'", measure),
                        fmt::format("it needs {}", need_for(measure, *different.begin()))));
    }
    return {};
}

Result<void> check_measures(const Results& results) {
    const auto cells = cells_with_good_runs(results);
    std::vector<std::string> missing;
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        if (!cells.empty() && cells_without(cells, results.estimates[i]) == cells)
            missing.push_back(results.measures[i].name);
    }
    if (missing.empty()) return {};
    return unexpected(input_error(
        fmt::format("no run of this sweep has the {} '{}'",
                    missing.size() == 1 ? "measure" : "measures", fmt::join(missing, "', '")),
        "'bezant simulate --json' prints those that a run of the scenario has; 'revenue' is that "
        "of participants 0 to 19 and of attackers"));
}

std::vector<std::string> measure_warnings(const Plan& plan, const Results& results) {
    if (plan.measures.empty()) return {};
    const auto cells = cells_with_good_runs(results);
    std::vector<std::string> warnings;
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        const auto& [name, kind] = results.measures[i];
        const auto without = cells_without(cells, results.estimates[i]);
        if (without == cells) continue;
        const auto is_zero = [](const Estimate& estimate) {
            return estimate.mean.value_or(0) == 0;
        };
        if (!without.empty()) {
            warnings.push_back(
                fmt::format("the measure '{}' is missing in {} of {} cells; the first is {}", name,
                            without.size(), plan.cells.size(), cell_text(plan, without.front())));
        } else if (kind == report::MeasureKind::count &&
                   std::ranges::all_of(results.estimates[i], is_zero)) {
            warnings.push_back(fmt::format(
                "no run has counted '{}', so it is 0; if that is unexpected, check its name",
                name));
        }
    }
    return warnings;
}

}  // namespace bezant::sweep
