// SPDX-License-Identifier: Apache-2.0
// Compares the length of a run with the one that was asked for, and with the times of its events.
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
    const AttackKind attack = run.scenario.attack.kind;
    const bool has_goal = attack != AttackKind::none && !is_mining_strategy(attack);
    const double span = in_seconds(run.census.hash_rates.span());
    const double duration = in_seconds(asked.duration);
    if (duration > 0 && span > 1.1 * duration)
        return length_deviation(duration, span, "s", attack_went_on);
    const auto height = static_cast<double>(run.height);
    if (run.wishes.are_blocks_given && is_longer(height, asked.blocks) &&
        span > 1.1 * in_seconds(asked.duration_min)) {
        return length_deviation(
            asked.blocks, height, "blocks",
            has_goal ? attack_went_on : "it goes on until all participants agree");
    }
    const bool was_time_over = duration > 0 && span >= duration;
    if (!was_time_over && is_longer(asked.blocks, height))
        return length_deviation(asked.blocks, height, "blocks", "the longest chain was lost");
    return std::nullopt;
}

/// Finds a fault or a change of hash rates that the workload did not last long enough to see.
std::optional<Deviation> compare_with_late_events(const EndedRun& run) {
    const Duration end = run.census.hash_rates.span();
    const auto late = [&](Duration at, std::string_view what) {
        return Deviation{.kind = DeviationKind::length,
                         .asked = in_seconds(at),
                         .happened = in_seconds(end),
                         .warning = sentence("paying and mining ended at {}, before the {} at {}; "
                                             "make the workload longer",
                                             seconds_text(end), what, seconds_text(at))};
    };
    for (const HashRateChange& change : run.scenario.hash_rate_changes)
        if (change.at > end) return late(change.at, "change of hash rates");
    for (const Fault& fault : run.scenario.faults)
        if (fault.at > end) return late(fault.at, "fault or repair");
    return std::nullopt;
}

}  // namespace

std::optional<Deviation> compare_length(const EndedRun& run) {
    if (run.census.was_held ||
        (run.scenario.workload.kind == WorkloadKind::rounds && run.census.rounds == 0))
        return std::nullopt;
    const WorkloadSettings& asked = run.wishes.workload;
    if (asked.warm_up > Duration{} && !run.has_window) {
        return Deviation{.kind = DeviationKind::length,
                         .asked = in_seconds(asked.warm_up),
                         .happened = 0,
                         .warning = sentence("the payments ended within the warm-up of {}, so none "
                                             "is measured; make the workload longer",
                                             seconds_text(asked.warm_up))};
    }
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
