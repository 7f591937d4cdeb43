// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/time_warp.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/support/honest_clocks.hpp"
#include "sim/attacks/support/miner_share.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/deviations/census.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr PartsPerMillion time_warp_share_default = 400'000;
constexpr std::uint32_t time_warp_blocks_default = 2'000;
/// Headers have whole seconds, and the time at which the search began. So a chain may seem to be
/// ahead by up to this many blocks.
constexpr double rounding = 1;
/// Luck alone makes a larger difference than this many standard deviations once in 16,000 runs.
constexpr double deviations_by_luck = 4;
/// Keeps the block's time below the limit for participants that receive it early.
constexpr Duration margin = seconds(1);

/// Tells whether the miner has earned more than honest clocks and luck explain.
bool has_gained(double expected, const MinerShare& found) {
    const double variance = expected * (1 - expected) /
                            static_cast<double>(std::max<std::uint64_t>(1, found.main_chain()));
    const double more = std::max(0.0, found.revenue() - expected);
    return more * more > deviations_by_luck * deviations_by_luck * variance;
}

}  // namespace

void TimeWarp::prepare(Scenario& scenario, Graph& /*graph*/) {
    hash_share_ = settings_.hash_share.value_or(time_warp_share_default);
    hash_rate_ = scenario.mining.hash_rate;
    give_share(scenario, settings_.attacker, hash_share_);
    NetworkSettings& network = scenario.network;
    if (!counts_gaps(network.schedule.value_or(TargetSchedule::asert)))
        network.schedule = TargetSchedule::asert;
    // Unless the scenario gives a first target, blocks come twice as fast at first.
    const std::uint64_t interval = network_parameters(network, {}).block_interval_seconds;
    network.hashes_per_block =
        network.hashes_per_block.value_or(std::max<std::uint64_t>(1, hash_rate_ * interval / 2));
    make_stream(scenario.workload, time_warp_blocks_default);
}

void TimeWarp::begun(AttackControl& control) {
    const Parameters& parameters = control.archive().parameters();
    ahead_ = seconds(parameters.future_seconds_max) - margin;
    control.inflict({.kind = FaultKind::clock_skew,
                     .at = {},
                     .participants = {settings_.attacker},
                     .neighbour = {},
                     .skew = ahead_});
    story_.tell(
        StepKind::move, {},
        sentence("{} has {:.1f} % of the hash rate. It sets its clock {} ahead, so that its "
                 "blocks seem to come late",
                 named(settings_.attacker), percent(hash_share_), span_text(ahead_)));
}

AttackOutcome TimeWarp::outcome(const World& world) const {
    const double interval = world.archive().parameters().block_interval_seconds;
    const double lie = static_cast<double>(ahead_.microseconds) / 1e6 / interval;
    const MinerShare found = share_of_miner(world, settings_.attacker);
    const auto height = static_cast<double>(found.main_chain());
    const double ahead = blocks_ahead_of_honest_clocks(world, hash_rate_);
    const double share = world.census().hash_rates.share_of(settings_.attacker).effective;
    const double expected = found.revenue_without_luck(share);
    AttackOutcome outcome{.name = "time-warp",
                          .succeeded = ahead > lie + rounding,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {},
                          .figures = {}};
    outcome.figures = {figure_named("blocks", height), figure_named("blocks_ahead", ahead),
                       figure_named("blocks_ahead_max", lie),
                       figure_named("revenue_share", found.revenue(), expected),
                       figure_named("found_share", found.found(), share)};
    outcome.detail = sentence(
        "The target of a block follows from the schedule since the first block, so false times do "
        "not add up. After {:.0f} blocks the chain has {:.1f} more than with honest clocks, and "
        "could never have more than {:.1f}. All miners find blocks that much faster. Of the main "
        "chain, {} has {:.1f} %, where an honest miner expects {:.1f} %: {}.",
        height, ahead, lie, named(settings_.attacker), 100 * found.revenue(), 100 * expected,
        has_gained(expected, found) ? "more than luck explains"
                                    : "the difference is no larger than luck makes it");
    if (counts_gaps(world.archive().parameters().schedule))
        outcome.detail +=
            " This schedule forgets pauses, so that bound holds only for a clock that is always "
            "ahead by the same time.";
    state_theory(outcome, broken_assumption(world, {.first_seen_rule = false, .no_delays = false}));
    return outcome;
}

}  // namespace bezant::sim
