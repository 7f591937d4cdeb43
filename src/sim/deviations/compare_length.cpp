// SPDX-License-Identifier: Apache-2.0
// Compares the length of a run with the one that was asked for, and with the times of its events.
#include <algorithm>
#include <cmath>

#include "sim/deviations/comparison.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

constexpr std::string_view attack_went_on = "it goes on until the attack is over";

double in_seconds(Duration span) { return static_cast<double>(span.microseconds) / 1e6; }

/// Whether a run is clearly longer than asked. Races and ties at its end add some blocks.
bool is_longer(double blocks, double asked) { return blocks > 1.1 * asked + 10; }

Deviation length_deviation(double asked, double happened, std::string_view unit,
                           std::string_view cause) {
    return {.kind = DeviationKind::length,
            .asked = asked,
            .happened = happened,
            .warning = sentence("the run was to last {0:.0f} {2}, but lasted {1:.0f}: {3}", asked,
                                happened, unit, cause)};
}

std::optional<Deviation> compare_stream(const EndedRun& run) {
    const WorkloadSettings& asked = run.wishes.workload;
    const bool is_attacked = run.scenario.attack.kind != AttackKind::none;
    const double span = in_seconds(run.census.hash_rates.span());
    const double duration = in_seconds(asked.duration);
    if (duration > 0 && span > 1.1 * duration)
        return length_deviation(duration, span, "s", attack_went_on);
    // An attack's scenario with one block leaves the length to the attack.
    const auto height = static_cast<double>(run.height);
    if (asked.blocks > (is_attacked ? 1 : 0) && is_longer(height, asked.blocks)) {
        return length_deviation(
            asked.blocks, height, "blocks",
            is_attacked ? attack_went_on : "it goes on until all participants agree");
    }
    const bool was_time_over = duration > 0 && span >= duration;
    if (!was_time_over && is_longer(asked.blocks, height))
        return length_deviation(asked.blocks, height, "blocks", "the longest chain was lost");
    return std::nullopt;
}

/// Finds a fault or a change of hash rates that the workload did not last long enough to see.
std::optional<Deviation> compare_with_late_events(const EndedRun& run) {
    const auto& changes = run.scenario.hash_rate_changes;
    const Duration end = run.census.hash_rates.span();
    Duration last;
    Sentence missed;
    if (run.census.rate_changes_made < changes.size()) {
        last = std::ranges::max(changes, {}, &HashRateChange::at).at;
        missed = sentence("a hash rate was to change at {}", seconds_text(last));
    } else if (!run.census.faults.first_late_fault().empty() && !run.scenario.faults.empty()) {
        last = std::ranges::max(run.scenario.faults, {}, &Fault::at).at;
        missed = run.census.faults.first_late_fault();
    }
    if (last <= end) return std::nullopt;
    return Deviation{
        .kind = DeviationKind::length,
        .asked = in_seconds(last),
        .happened = in_seconds(end),
        .warning = sentence("paying and mining ended at {}, and only then {}: make the workload "
                            "longer",
                            seconds_text(end), missed)};
}

}  // namespace

std::optional<Deviation> compare_length(const EndedRun& run) {
    if (run.census.was_held) return std::nullopt;
    const WorkloadSettings& asked = run.wishes.workload;
    // An attack that replaces the kind of the workload also chooses its length.
    if (asked.kind == run.scenario.workload.kind) {
        if (asked.kind == WorkloadKind::stream) {
            if (auto found = compare_stream(run)) return found;
        } else if (is_longer(run.census.rounds, asked.rounds)) {
            return length_deviation(asked.rounds, run.census.rounds, "rounds", attack_went_on);
        }
    }
    return compare_with_late_events(run);
}

}  // namespace bezant::sim
