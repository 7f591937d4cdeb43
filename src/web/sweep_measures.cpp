// SPDX-License-Identifier: Apache-2.0
#include "web/sweep_measures.hpp"

#include <algorithm>
#include <utility>

#include "sim/attacks/support/miner_share.hpp"
#include "study/report/measure_law.hpp"
#include "study/report/plain_numbers.hpp"

namespace bezant::web {

namespace {

constexpr const char* revenue_figure = "revenue_share";

/// Returns the measure that `bezant sweep` calls `path`, under the page's name for it. `all` are
/// the measures of the run's summary.
RunMeasure run_measure(std::string name, std::string_view path, double value,
                       std::optional<double> theory, const std::vector<report::Measure>& all) {
    const report::Words words = report::words_of_measure(path);
    const report::MeasureLaw law = report::law_of(path, {});
    const bool is_truth = law.kind == statistics::Distribution::truth;
    const auto whole = std::ranges::find(all, law.whole, &report::Measure::name);
    return {.name = std::move(name),
            .meaning = words.is_share() ? words.text : words.with_unit(),
            .unit = is_truth           ? "chance"
                    : words.is_share() ? "share"
                                       : "number",
            .value = value,
            .theory = theory,
            .distribution = law.kind,
            .whole = whole == all.end() ? std::nullopt : std::optional{whole->value}};
}

/// Whether the attack succeeded, its share of the blocks, and its figures. The
/// control has the share alone.
RunMeasures attack_measures(const sim::World& world, const sim::AttackOutcome& attack,
                            const std::vector<report::Measure>& all) {
    const auto revenue =
        std::ranges::find(attack.figures, revenue_figure, &sim::AttackOutcome::Figure::name);
    const bool is_for_revenue = revenue != attack.figures.end();
    RunMeasures measures;
    // Where the attack is a way to mine, its success says no more than the share does.
    if (!attack.name.empty() && !is_for_revenue) {
        measures.push_back(run_measure("success", "attack.succeeded", attack.succeeded ? 1 : 0,
                                       attack.theory_odds, all));
    }
    const auto add = [&](const std::string& name, double value, std::optional<double> theory) {
        measures.push_back(run_measure(name, "attack.figures." + name, value, theory, all));
    };
    add(revenue_figure, sim::share_of_miner(world, world.scenario().attack.attacker).revenue(),
        is_for_revenue ? revenue->theory : std::nullopt);
    for (const auto& [name, meaning, value, theory] : attack.figures) {
        // Where the share is the goal, the other figures only explain it.
        if (name != revenue_figure && (!is_for_revenue || theory)) add(name, value, theory);
    }
    return measures;
}

/// Returns nothing if no run has the measure.
std::optional<page::Estimate> estimate_of(const statistics::Estimator& estimator, page::Unit unit) {
    const statistics::Estimate found = estimator.estimate();
    if (!found.mean) return std::nullopt;
    auto interval = found.interval;
    if (!interval) return page::Estimate{*found.mean};
    // With few seeds, the interval of a time or a setting can include impossible values.
    if (unit != "number") interval->low = std::max(0.0, interval->low);
    if (unit == "share") interval->high = std::min(1.0, interval->high);
    return page::Estimate{*found.mean, std::pair{interval->low, interval->high}};
}

}  // namespace

RunMeasures measures_of(const sim::World& world, const sim::Summary& summary) {
    const std::vector<report::Measure> all = report::measures_of(summary);
    RunMeasures measures =
        summary.attack ? attack_measures(world, *summary.attack, all) : RunMeasures{};
    const auto& blocks = summary.blocks;
    if (blocks.mined == 0) return measures;
    measures.push_back(run_measure("stale_share", "stale_share", blocks.stale_share(), {}, all));
    // An attack decides when its run ends, which would bias this mean.
    if (summary.attack) return measures;
    measures.push_back(
        {.name = "block_seconds",
         .meaning = "Time between blocks, stale ones included",
         .unit = "seconds",
         .value = report::seconds_of(summary.virtual_time) / static_cast<double>(blocks.mined)});
    return measures;
}

SweepMeasures::Row& SweepMeasures::row_of(const RunMeasure& measure) {
    const auto found =
        std::ranges::find_if(rows_, [&](const Row& row) { return row.first.name == measure.name; });
    if (found != rows_.end()) return *found;
    const statistics::Estimator empty{measure.distribution};
    return rows_.emplace_back(Row{.first = measure, .shown = empty, .control = empty});
}

void SweepMeasures::add(const RunMeasures& run, const RunMeasures* control) {
    for (const RunMeasure& measure : run) {
        Row& row = row_of(measure);
        row.shown.add({measure.value, measure.whole});
        if (measure.theory) row.theory.add(*measure.theory);
    }
    if (control == nullptr) return;
    for (const RunMeasure& measure : *control)
        row_of(measure).control.add({measure.value, measure.whole});
}

std::vector<page::Measure> SweepMeasures::estimates(bool with_theory) const {
    std::vector<page::Measure> list;
    for (const auto& [first, shown, control, theory] : rows_) {
        const auto of_runs = estimate_of(shown, first.unit);
        if (!of_runs) continue;
        list.push_back(
            {first.name, first.meaning, first.unit, *of_runs, estimate_of(control, first.unit)});
        if (with_theory && theory.count() > 0) list.back().theory = theory.mean();
    }
    return list;
}

}  // namespace bezant::web
