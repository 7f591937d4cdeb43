// SPDX-License-Identifier: Apache-2.0
// Compares the blocks that were found with the time between blocks and the shares of the hash rate
// that were asked for.
#include <algorithm>
#include <cmath>

#include "sim/deviations/chance.hpp"
#include "sim/deviations/comparison.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/results/chain_figures.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

/// Each of many miners is tested, so one of them needs a larger difference than a whole run does.
constexpr double miner_deviations_max = 5.5;

constexpr std::string_view shares_without_miners =
    "mining.miners leaves out participants to which mining.shares gives a share";

/// Whether a cause is large enough to be named.
bool differs_clearly(double one, double other) { return std::abs(one - other) > 0.02 * other; }

/// Returns the part of `mining.hash_rate` that the miners have at the start.
double rate_in_use(const Scenario& scenario) {
    return ratio(sum_of(hash_rates(scenario)).per_million_seconds,
                 scenario.mining.hash_rate * one_million);
}

std::string cause_of_interval(const EndedRun& run, const Parameters& parameters) {
    const bool has_schedule = schedule_of(run.scenario) != TargetSchedule::fixed;
    const double first =
        first_hashes_per_block(parameters) / static_cast<double>(run.scenario.mining.hash_rate);
    if (has_schedule && differs_clearly(first, parameters.block_interval_seconds)) {
        return fmt::format(
            "at the first target a block takes {:.4g} s, and the schedule needs time to correct "
            "that; set network.block_interval_seconds, and no network.hashes_per_block",
            first);
    }
    if (differs_clearly(rate_in_use(run.scenario), 1)) return std::string{shares_without_miners};
    if (!has_schedule) return "miners paused, for example to verify and store blocks";
    if (parameters.schedule == TargetSchedule::retarget)
        return "a period of network.retarget_blocks measures one interval too few";
    return "the schedule follows the times in the blocks, which are whole seconds by the miners' "
           "clocks";
}

Deviation share_deviation(ParticipantId who, double asked, double happened, const Sentence& what,
                          std::string_view cause) {
    return {.kind = DeviationKind::hash_share,
            .asked = asked,
            .happened = happened,
            .warning = sentence("{} was to have {:.3g} % of the hash rate, but {}: {}", named(who),
                                100 * asked, what, cause)};
}

/// Compares the shares with which the run started with those that keys name. No chance is in this.
std::optional<Deviation> compare_first_shares(const EndedRun& run) {
    if (run.wishes.shares.empty()) return std::nullopt;
    const std::vector<HashRate> rates = hash_rates(run.scenario);
    const std::uint64_t all = sum_of(rates).per_million_seconds;
    for (const auto& [who, wished] : run.wishes.shares) {
        const double asked = ratio(wished, one_million);
        const double share = ratio(rates[who].per_million_seconds, all);
        if (!differs_clearly(share, asked)) continue;
        return share_deviation(who, asked, share, sentence("had {:.3g} %", 100 * share),
                               differs_clearly(rate_in_use(run.scenario), 1)
                                   ? shares_without_miners
                                   : "the attack needs another share");
    }
    return std::nullopt;
}

}  // namespace

std::optional<Deviation> compare_block_interval(const EndedRun& run) {
    const Scenario& scenario = run.scenario;
    // Rounds pause between blocks. The two others change the time between blocks on purpose.
    if (scenario.workload.kind == WorkloadKind::rounds ||
        scenario.attack.kind == AttackKind::time_warp ||
        (scenario.model == Model::relay && scenario.relay.block_interval_last))
        return std::nullopt;
    const HashRateCensus& census = run.census.hash_rates;
    const Parameters parameters = parameters_of(scenario, {});
    const double span = static_cast<double>(census.span().microseconds) / 1e6;
    // A fixed target sets the pace of all blocks. A schedule sets that of the main chain, but only
    // after it has adapted to the stale ones, so any count between the two is as asked.
    auto blocks = static_cast<double>(census.blocks());
    double expected =
        census.hashes().effective / rate_in_use(scenario) / first_hashes_per_block(parameters);
    if (schedule_of(scenario) != TargetSchedule::fixed) {
        // How a schedule follows a change that the scenario asks for is a result.
        const auto rate = static_cast<double>(scenario.mining.hash_rate);
        const bool began_as_asked = !differs_clearly(first_hashes_per_block(parameters) / rate,
                                                     parameters.block_interval_seconds);
        if (began_as_asked &&
            differs_clearly(census.hashes().effective, rate * rate_in_use(scenario) * span))
            return std::nullopt;
        expected = span / parameters.block_interval_seconds;
        blocks = std::min(blocks, std::max(expected, static_cast<double>(run.height)));
    }
    if (expected <= 0 || !is_beyond_chance(blocks, expected)) return std::nullopt;
    const double asked = span / expected;
    const double happened = span / std::max(1.0, blocks);
    const std::string what = blocks == 0 ? fmt::format("no block was found in {:.4g} s", span)
                                         : fmt::format("one came every {:.4g} s", happened);
    return Deviation{.kind = DeviationKind::block_interval,
                     .asked = asked,
                     .happened = happened,
                     .warning = sentence("a block was to come every {:.4g} s, but {}: {}", asked,
                                         what, cause_of_interval(run, parameters))};
}

std::optional<Deviation> compare_hash_shares(const EndedRun& run) {
    if (auto found = compare_first_shares(run)) return found;
    const HashRateCensus& census = run.census.hash_rates;
    const auto all = static_cast<double>(census.blocks());
    std::optional<Deviation> worst;
    double deviations_max = miner_deviations_max;
    for (ParticipantId who = 0; who < census.size(); ++who) {
        const double share = census.share_of(who).effective;
        const auto found = static_cast<double>(census.blocks_of(who));
        if (!is_beyond_chance(found, share * all, deviations_max)) continue;
        deviations_max = standard_deviations(found, share * all);
        worst = share_deviation(
            who, share, found / all,
            sentence("found {:.3g} % of {}", 100 * found / all, counted(census.blocks(), "block")),
            "miners paused, or had different targets");
    }
    return worst;
}

}  // namespace bezant::sim
