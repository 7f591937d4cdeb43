// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/inherited_limits.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/deviations/chance.hpp"
#include "sim/scenario/key_fields.hpp"
#include "sim/scenario_file.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

double as_seconds(Duration span) { return static_cast<double>(span.microseconds) / 1e6; }

double expected_seconds(const Scenario& scenario) {
    return expected_blocks(scenario) * as_seconds(expected_block_interval(scenario));
}

double expected_payments(const Scenario& scenario) {
    return expected_seconds(scenario) * scenario.workload.payments_per_1000_seconds / 1'000;
}

/// Returns the time of the last fault or change of hash rates.
Duration last_planned_event(const Scenario& scenario) {
    Duration last;
    for (const Fault& fault : scenario.faults) last = std::max(last, fault.end());
    for (const HashRateChange& change : scenario.hash_rate_changes)
        last = std::max(last, change.at);
    return last;
}

/// Whether a count with the mean `large` is above `small` in every run.
bool is_far_above(double large, double small) {
    return large > 2 * small && is_beyond_chance(small, large);
}

}  // namespace

void lift_inherited_limits(Scenario& scenario, const IsFlagged& is_flagged) {
    WorkloadSettings& workload = scenario.workload;
    if (workload.kind != WorkloadKind::stream) return;
    const double seconds_before = expected_seconds(scenario);
    const bool has_blocks = is_flagged("workload.blocks") && workload.blocks > 0;
    const bool has_duration = is_flagged("workload.duration") && workload.duration > Duration{};
    // Any other attack ends its run when it has reached its goal.
    const bool has_length =
        scenario.attack.kind == AttackKind::none || is_mining_strategy(scenario.attack.kind);
    if (has_blocks || has_duration) {
        if (!has_blocks) workload.blocks = 0;
        if (!has_duration) workload.duration = {};
    } else if (has_length && !is_flagged("workload.duration_min")) {
        const Duration last = last_planned_event(scenario);
        Duration& limit = workload.blocks > 0 ? workload.duration_min : workload.duration;
        limit = std::max(limit, last + Duration{last.microseconds / 10});
    }
    // It does not go by their values, so that all cells of a sweep are treated alike.
    constexpr std::array keys_of_length{"workload.payments_per_1000_seconds",
                                        "workload.blocks",
                                        "workload.duration",
                                        "workload.duration_min",
                                        "network.rules",
                                        "network.schedule",
                                        "network.block_interval_seconds",
                                        "network.hashes_per_block",
                                        "difficulty",
                                        "mining.hash_rate",
                                        "hash_rate",
                                        "churn.until",
                                        "chaos.until"};
    const bool is_other_load = expected_seconds(scenario) > 1.2 * seconds_before ||
                               std::ranges::any_of(keys_of_length, is_flagged);
    if (is_other_load && !is_flagged("workload.payments_max")) workload.payments_max = 0;
}

void lift_time_limit(Scenario& scenario) {
    if (scenario.workload.kind == WorkloadKind::stream &&
        !is_key_set(scenario, "virtual_time_max") &&
        2 * expected_seconds(scenario) > as_seconds(scenario.virtual_time_max))
        scenario.virtual_time_max = ten_years;
}

std::vector<std::string> doubts_about_limits(const Scenario& scenario,
                                             const IsFlagged& is_flagged) {
    const WorkloadSettings& workload = scenario.workload;
    if (!runs_as_stream(scenario)) return {};
    std::vector<std::string> doubts;
    const auto doubt = [&](std::string_view limit, std::string_view what) {
        doubts.push_back(
            fmt::format("workload.{0} ends {1}; set workload.{0} to 0 for no limit", limit, what));
    };
    const double in_time =
        as_seconds(workload.duration) / as_seconds(expected_block_interval(scenario));
    if (workload.blocks > 0 && in_time > 0 && scenario.network.signers == 0) {
        if (is_far_above(in_time, workload.blocks))
            doubt("blocks", "the run long before workload.duration");
        if (is_far_above(workload.blocks, in_time))
            doubt("duration", "the run long before workload.blocks");
    }
    const double due = expected_payments(scenario);
    if (workload.payments_max > 0 && is_flagged("workload.payments_per_1000_seconds") &&
        !is_flagged("workload.payments_max") && due > workload.payments_max)
        doubt("payments_max",
              fmt::format("the payments after {} of about {:.0f}", workload.payments_max, due));
    return doubts;
}

}  // namespace bezant::sim
