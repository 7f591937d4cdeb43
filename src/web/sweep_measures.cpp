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

/// Gives a measure the distribution that `bezant sweep` assumes for the one named `path`. `all` are
/// the measures of the run's summary.
void set_distribution(RunMeasure& measure, std::string_view path,
                      const std::vector<report::Measure>& all) {
    const report::MeasureLaw law =
        report::law_of(path, measure.unit == "chance" ? report::MeasureKind::proportion
                                                      : report::MeasureKind::number);
    measure.distribution = law.kind;
    if (law.kind == statistics::Distribution::share) measure.unit = "share";
    for (const report::Measure& other : all)
        if (other.name == law.whole) measure.whole = other.value;
}

/// Whether the attack succeeded, its share of the blocks, and its figures. The
/// control has the share alone.
RunMeasures attack_measures(const sim::World& world, const sim::AttackOutcome& attack) {
    RunMeasure share{
        .name = revenue_figure,
        .meaning = "the attacker's share of the main chain",
        .unit = "share",
        .value = sim::share_of_miner(world, world.scenario().attack.attacker).revenue()};
    const auto revenue =
        std::ranges::find(attack.figures, revenue_figure, &sim::AttackOutcome::Figure::name);
    const bool is_for_revenue = revenue != attack.figures.end();
    if (is_for_revenue) share.theory = revenue->theory;
    RunMeasures measures;
    for (const auto& [name, meaning, value, theory] : attack.figures) {
        // Where the share is the goal, the other figures only explain it.
        if (name == revenue_figure || (is_for_revenue && !theory)) continue;
        measures.push_back({.name = name,
                            .meaning = meaning,
                            .unit = name.ends_with("_share") ? "share" : "number",
                            .value = value,
                            .theory = theory});
    }
    // Where the attack is a way to mine, its success says no more than the share does.
    const bool has_success = !attack.name.empty() && !is_for_revenue;
    measures.insert(measures.begin(), std::move(share));
    if (has_success) {
        measures.insert(measures.begin(), RunMeasure{.name = "success",
                                                     .meaning = "the attack succeeds",
                                                     .unit = "chance",
                                                     .value = attack.succeeded ? 1.0 : 0.0,
                                                     .theory = attack.theory_odds});
    }
    return measures;
}

/// Returns the page's `Estimate`; null if no run has the measure.
json::value estimate_of(const statistics::Estimator& estimator, const std::string& unit) {
    const statistics::Estimate found = estimator.estimate();
    if (!found.mean) return nullptr;
    json::object estimate{{"mean", *found.mean}};
    auto interval = found.interval;
    if (!interval) return estimate;
    // With few seeds, the interval of a time or a setting can include impossible values.
    if (unit != "number") interval->low = std::max(0.0, interval->low);
    if (unit == "share") interval->high = std::min(1.0, interval->high);
    estimate["interval"] = json::array{interval->low, interval->high};
    return estimate;
}

}  // namespace

RunMeasures measures_of(const sim::World& world, const sim::Summary& summary) {
    RunMeasures measures = summary.attack ? attack_measures(world, *summary.attack) : RunMeasures{};
    const std::vector<report::Measure> all = report::measures_of(summary);
    for (RunMeasure& measure : measures)
        set_distribution(measure, "attack.figures." + measure.name, all);
    const auto& blocks = summary.blocks;
    if (blocks.mined == 0) return measures;
    measures.push_back({.name = "stale_share",
                        .meaning = "blocks that become stale",
                        .unit = "share",
                        .value = sim::ratio(blocks.stale, blocks.mined)});
    set_distribution(measures.back(), "stale_share", all);
    // An attack decides when its run ends, which would bias this mean.
    if (summary.attack) return measures;
    measures.push_back(
        {.name = "block_seconds",
         .meaning = "time between blocks, stale ones included",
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

json::array SweepMeasures::in_json(bool with_theory) const {
    json::array list;
    for (const auto& [first, shown, control, theory] : rows_) {
        const json::value of_runs = estimate_of(shown, first.unit);
        const json::value of_controls = estimate_of(control, first.unit);
        if (of_runs.is_null()) continue;
        json::object object{{"name", first.name},
                            {"meaning", first.meaning},
                            {"unit", first.unit},
                            {"shown", of_runs}};
        if (!of_controls.is_null()) object["control"] = of_controls;
        if (with_theory && theory.count() > 0) object["theory"] = theory.mean();
        list.push_back(std::move(object));
    }
    return list;
}

}  // namespace bezant::web
