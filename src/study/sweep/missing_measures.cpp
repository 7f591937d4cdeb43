// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/missing_measures.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/results/wording.hpp"
#include "study/report/measures.hpp"

namespace bezant::sweep {

namespace {

bool is_fixed_measure(sim::Model model, std::string_view name) {
    const auto measures = report::usual_measures(model);
    return std::ranges::find(measures, name, &report::Measure::name) != measures.end();
}

/// Returns what a run needs to have this measure; empty if one of this kind may have it.
std::string_view need_for(std::string_view measure, const RunKind& kind) {
    if (is_fixed_measure(kind.model, measure)) return {};
    if (measure.starts_with("attack.")) return kind.has_attack ? "" : "an attack: set attack.kind";
    const bool is_compact = measure.starts_with("compact_blocks.");
    if (kind.model == sim::Model::relay) {
        const bool needs_ledger = is_compact || is_fixed_measure(sim::Model::ledger, measure) ||

                                  report::look_up_measure(measure).is_count;
        return needs_ledger ? "model = \"ledger\"" : "";
    }
    if (is_compact)
        return kind.has_compact_blocks ? ""
                                       : "participant.block_relay = \"compact\" and no signers";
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

/// Returns for each cell the first one that has the same value of this key. Keys that are tied
/// together give the same list.
std::vector<std::size_t> steps_of(const Plan& plan, std::size_t key) {
    std::map<std::string_view, std::size_t> firsts;
    std::vector<std::size_t> steps;
    for (const auto& cell : plan.cells)
        steps.push_back(firsts.emplace(cell[key].written, steps.size()).first->second);
    return steps;
}

/// Warns of each axis along which all means stay exactly the same.
std::vector<std::string> idle_axes(const Plan& plan, const Results& results,
                                   const std::vector<std::uint32_t>& cells) {
    std::map<std::vector<std::size_t>, std::vector<std::string_view>> axes;
    for (std::size_t key = 0; key < plan.keys.size(); ++key)
        axes[steps_of(plan, key)].push_back(plan.keys[key]);
    std::vector<std::string> warnings;
    for (const auto& [steps, keys] : axes) {
        std::map<std::vector<std::size_t>, std::uint32_t> firsts;  // by the steps of the other axes
        bool is_compared = false;
        bool differs = false;
        for (const std::uint32_t cell : cells) {
            std::vector<std::size_t> others;
            for (const auto& axis : axes)
                others.push_back(&axis.first == &steps ? 0 : axis.first[cell]);
            const std::uint32_t first = firsts.emplace(std::move(others), cell).first->second;
            for (const auto& estimates : results.estimates) {
                is_compared |= steps[first] != steps[cell] && estimates[cell].mean;
                differs |= estimates[first].mean != estimates[cell].mean;
            }
        }
        if (!is_compared || differs) continue;
        warnings.push_back(fmt::format(
            "{} changed no measure {}: all means are exactly equal; check that the "
            "runs reach what it sets",
            fmt::join(keys, " with "), plan.measures.empty() ? "of this sweep" : "that is named"));
    }
    return warnings;
}

/// Warns of the measures that are only lower bounds: of those that the plan names, or of the
/// median.
std::vector<std::string> lower_bounds(const Plan& plan, const Results& results) {
    std::vector<std::string> warnings;
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        const std::string& name = results.measures[i].name;
        const std::uint64_t runs = results.populations[i].sum().more_than;
        if (runs == 0 || (plan.measures.empty() && name != "confirmation.p50_seconds")) continue;
        std::uint32_t first = 0;
        while (!results.populations[i].is_bound(first)) ++first;
        warnings.push_back(
            fmt::format("'{}' is only a lower bound in {}, because payments still waited at "
                        "the end; the first is in {}",
                        name, sim::counted(runs, "run"), cell_text(plan, first)));
    }
    return warnings;
}

}  // namespace

RunKind run_kind_of(const sim::Scenario& scenario) {
    return {.model = scenario.model,
            .has_attack = scenario.attack.kind != sim::AttackKind::none,
            .has_compact_blocks = scenario.participant.block_relay == BlockRelay::compact &&
                                  scenario.network.signers == 0};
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
    const auto cells = cells_with_good_runs(results);
    std::vector<std::string> warnings = idle_axes(plan, results, cells);
    std::ranges::move(lower_bounds(plan, results), std::back_inserter(warnings));
    if (plan.measures.empty()) return warnings;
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
