// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_world.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/wide.hpp"
#include "sim/deviations/comparison.hpp"
#include "sim/engine/convergence.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/mining/mining.hpp"
#include "sim/relay/chain_growth.hpp"
#include "sim/results/measurement.hpp"

namespace bezant::sim {

namespace {

constexpr const char* slower_mining_advice = "raise network.hashes_per_block to slow down mining";

std::vector<std::uint64_t> sums_of(const std::vector<HashRate>& rates) {
    std::vector<std::uint64_t> sums;
    std::uint64_t sum = 0;
    for (const HashRate& rate : rates) sums.push_back(sum += rate.per_million_seconds);
    return sums;
}

/// Scales hash rates, given as sums up to each participant's, so that all add up to at most 2^30.
std::vector<std::uint32_t> parts_of(const std::vector<std::uint64_t>& rates_so_far) {
    std::vector<std::uint32_t> parts;
    std::uint64_t before = 0;
    for (const std::uint64_t sum : rates_so_far) {
        const Wide scaled = (Wide{sum - before} << 30U) / rates_so_far.back();
        parts.push_back(static_cast<std::uint32_t>(scaled));
        before = sum;
    }
    return parts;
}

Duration median(std::vector<std::uint64_t> values) {
    if (values.empty()) return {};
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
    std::ranges::nth_element(values, middle);
    return Duration{static_cast<std::int64_t>(*middle)};
}

std::vector<RelaySummary::SpreadPoint> spread_of(const Quantiles& times) {
    std::vector<RelaySummary::SpreadPoint> spread;
    for (const std::uint32_t percent : {1U, 10U, 25U, 50U, 75U, 90U, 95U, 99U}) {
        const std::uint32_t share_ppm = percent * (one_million / 100);
        spread.push_back({.share_ppm = share_ppm, .within = times.at(share_ppm)});
    }
    return spread;
}

/// Returns the median time until nine in ten participants had a block of an honest miner. It counts
/// only blocks that got there before the next one was found, because a tie holds up the others.
Duration undisturbed_spread(const RelayEngine& engine) {
    const std::span<const RelayBlock> blocks = engine.blocks();
    std::vector<std::uint64_t> times;
    for (std::size_t i = 1; i + 1 < blocks.size(); ++i) {
        const RelayBlock& block = blocks[i];
        if (engine.is_honest(block.miner) && block.nine_tenths_us > 0 &&
            block.found_us + block.nine_tenths_us <= blocks[i + 1].found_us)
            times.push_back(block.nine_tenths_us);
    }
    return median(std::move(times));
}

Scenario with_attackers_shares(Scenario scenario) {
    if (is_mining_strategy(scenario.attack.kind))
        give_shares(scenario, strategists_shares(scenario.attack));
    return scenario;
}

}  // namespace

RelayWorld::RelayWorld(const Scenario& scenario, const Topology& topology)
    : RelayWorld(scenario, RelayNetwork{topology, scenario}) {}

RelayWorld::RelayWorld(const Scenario& scenario, RelayNetwork network)
    : wishes_(scenario),
      scenario_(with_attackers_shares(scenario)),
      census_{.hash_rates = HashRateCensus{hash_rates(scenario_)}},
      network_(std::move(network)),
      engine_(network_, scenario_.relay, Random{scenario_.seed}),
      time_random_(Random{scenario_.seed}.stream("mining")),
      miner_random_(Random{scenario_.seed}.stream("miner")),
      rates_so_far_(sums_of(hash_rates(scenario_))) {
    const CompactTarget target = parameters_of(scenario_, {}).first_target();
    first_interval_ = mean_time_of_block(target, {rates_so_far_.back()});
    engine_.set_pulse(scenario_.own.pulse);
    engine_.set_hash_rates(parts_of(rates_so_far_));
    if (is_mining_strategy(scenario_.attack.kind)) strategists_.emplace(scenario_, engine_);
}

Result<RelaySummary, RunFailure> RelayWorld::run() {
    while (!is_over()) find_next();
    return finish();
}

Result<RelaySummary, RunFailure> RelayWorld::finish() {
    census_.hash_rates.close(Duration{static_cast<std::int64_t>(engine_.now_us())});
    for (std::uint32_t tie_breaks = 0; !failure_; ++tie_breaks) {
        if (strategists_) strategists_->end_races();
        engine_.finish();
        if (common_tip() && !engine_.has_overflowed()) break;
        if (tie_breaks == tie_breaks_max)
            fail("the participants do not come to agree", slower_mining_advice);
        find_before(UINT64_MAX);
    }
    if (failure_) return unexpected{*failure_};
    engine_.close(main_tip());
    RelaySummary summary = summarise();
    if (strategists_) summary.attack = attack_outcome(summary);
    summary.deviations =
        deviations_of({wishes_, scenario_, census_, summary.blocks.main_chain}, summary.attack);
    return summary;
}

std::optional<RelayBlockIndex> RelayWorld::common_tip() const {
    std::optional<RelayBlockIndex> common;
    for (ParticipantId who = 0; who < network_.size(); ++who) {
        if (!engine_.is_honest(who)) continue;
        if (common && *common != engine_.tip_of(who)) return std::nullopt;
        common = engine_.tip_of(who);
    }
    return common;
}

void RelayWorld::find_next() {
    const Duration duration = scenario_.workload.duration;
    find_before(duration > Duration{} ? static_cast<std::uint64_t>(duration.microseconds)
                                      : UINT64_MAX);
}

void RelayWorld::find_before(std::uint64_t end_us) {
    const auto wait_us =
        static_cast<std::uint64_t>(time_random_.exponential(mean_interval()).microseconds);
    const std::uint64_t next_us = std::min(engine_.now_us() + wait_us, end_us);
    if (next_us > static_cast<std::uint64_t>(scenario_.virtual_time_max.microseconds))
        return fail("the next block is not found within virtual_time_max",
                    "raise virtual_time_max");
    engine_.advance_to(next_us);
    if (next_us == end_us) return;
    const ParticipantId miner = draw_miner();
    census_.hash_rates.count_block(miner);
    if (strategists_) {
        strategists_->find_block(miner, block_bytes());
    } else {
        engine_.find_block(miner, block_bytes());
    }
    if (engine_.has_overflowed()) {
        fail(fmt::format("{} blocks are under way: they are found faster than they spread",
                         RelayEvent::slots_max),
             slower_mining_advice);
    }
}

void RelayWorld::fail(const std::string& why, const std::string& advice) {
    failure_ = RunFailure{
        .check = "no_convergence",
        .detail = fmt::format("at {:.6f} s: {}", static_cast<double>(engine_.now_us()) / 1e6, why),
        .seed = scenario_.seed,
        .parts = {},
        .attack = {},
        .advice = advice};
}

bool RelayWorld::is_over() const {
    const WorkloadSettings& workload = scenario_.workload;
    const std::uint32_t height = engine_.blocks()[engine_.best()].height;
    const bool all_found = workload.blocks > 0 && height >= workload.blocks;
    const bool time_over =
        workload.duration > Duration{} &&
        engine_.now_us() >= static_cast<std::uint64_t>(workload.duration.microseconds);
    return failure_ || all_found || time_over;
}

double RelayWorld::progress() const {
    const WorkloadSettings& workload = scenario_.workload;
    double share = 0;
    if (workload.blocks > 0)
        share = static_cast<double>(engine_.blocks()[engine_.best()].height) / workload.blocks;
    if (workload.duration > Duration{}) {
        share = std::max(share, static_cast<double>(engine_.now_us()) /
                                    static_cast<double>(workload.duration.microseconds));
    }
    return std::min(share, 1.0);
}

std::uint64_t RelayWorld::interpolated(std::uint64_t first, std::uint64_t last) const {
    constexpr std::uint64_t steps = one_million;
    const auto step = static_cast<std::uint64_t>(progress() * steps);
    return static_cast<std::uint64_t>((Wide{first} * (steps - step) + Wide{last} * step) / steps);
}

Duration RelayWorld::mean_interval() const {
    const auto first = static_cast<std::uint64_t>(first_interval_.microseconds);
    const Duration last = scenario_.relay.block_interval_last.value_or(first_interval_);
    return {static_cast<std::int64_t>(
        interpolated(first, static_cast<std::uint64_t>(last.microseconds)))};
}

std::uint32_t RelayWorld::block_bytes() const {
    const std::uint32_t first = scenario_.relay.block_bytes;
    return static_cast<std::uint32_t>(
        interpolated(first, scenario_.relay.block_bytes_last.value_or(first)));
}

ParticipantId RelayWorld::draw_miner() {
    const std::uint64_t drawn = miner_random_.below(rates_so_far_.back());
    return static_cast<ParticipantId>(std::ranges::upper_bound(rates_so_far_, drawn) -
                                      rates_so_far_.begin());
}

std::vector<RelayBlockIndex> RelayWorld::main_chain() const {
    std::vector<RelayBlockIndex> chain;
    for (RelayBlockIndex block = main_tip(); block != 0; block = engine_.blocks()[block].parent) {
        chain.push_back(block);
    }
    std::ranges::reverse(chain);
    return chain;
}

double RelayWorld::interval_s() const {
    const std::size_t found = engine_.blocks().size() - 1;
    return found == 0 ? 0
                      : static_cast<double>(engine_.blocks().back().found_us) / 1e6 /
                            static_cast<double>(found);
}

RelaySummary RelayWorld::summarise() const {
    const std::span<const RelayBlock> blocks = engine_.blocks();
    const std::vector<RelayBlockIndex> chain = main_chain();
    std::vector<std::uint64_t> halves;
    std::vector<std::uint64_t> nine_tenths;
    for (const RelayBlockIndex block : chain) {
        if (blocks[block].nine_tenths_us == 0) continue;
        halves.push_back(blocks[block].half_us);
        nine_tenths.push_back(blocks[block].nine_tenths_us);
    }
    const std::uint64_t samples = std::max<std::uint64_t>(1, engine_.times().count());
    return {
        .scenario = scenario_.name,
        .seed = scenario_.seed,
        .digest = engine_.digest(),
        .participants = network_.size(),
        .links = network_.link_count(),
        .virtual_time = Duration{static_cast<std::int64_t>(engine_.now_us())},
        .events = engine_.events(),
        .blocks = {.mined = blocks.size() - 1,
                   .main_chain = chain.size(),
                   .stale = blocks.size() - 1 - chain.size()},
        .propagation =
            propagation_of(engine_.times(), chain.size() * (network_.size() - std::uint64_t{1})),
        .propagation_mean = Duration{static_cast<std::int64_t>(engine_.times_sum_us() / samples)},
        .spread = spread_of(engine_.times()),
        .half = median(std::move(halves)),
        .nine_tenths = median(std::move(nine_tenths)),
        .stale_share_expected = expected_stale_share(engine_.hash_rate_times(), interval_s()),
        .chain = chain_figures()};
}

ChainFigures RelayWorld::chain_figures() const {
    const Parameters parameters = parameters_of(scenario_, {});
    ChainFigures figures{scenario_, engine_.reorganisations()};
    for (const RelayBlockIndex index : main_chain()) {
        const RelayBlock& block = engine_.blocks()[index];
        figures.add(block.miner, Duration{static_cast<std::int64_t>(block.published_us)},
                    subsidy_at(Height{block.height}, parameters));
    }
    return figures;
}

AttackOutcome RelayWorld::attack_outcome(const RelaySummary& summary) const {
    const ParticipantId first = scenario_.attack.attacker;
    RaceResults results = strategists_->results(main_tip());
    results.connections = ratio(network_.links_of(first).size(), network_.size() - 1);
    const double delay_s =
        std::max(static_cast<double>(undisturbed_spread(engine_).microseconds) / 1e6,
                 strategists_->seconds_to_hear());
    results.spread = {
        .seconds = delay_s,
        .block_interval_seconds = static_cast<double>(mean_interval().microseconds) / 1e6};
    results.broken_assumption = broken_assumption(results.spread);
    if (results.spread.favours_large_miners()) {
        RelayWorld control{honest_control(scenario_, summary.blocks.main_chain), network_};
        if (control.run())
            results.found_honestly =
                share_of_miner(control.engine().blocks(), control.main_tip(), first);
    }
    return strategists_->strategists().outcome(results);
}

}  // namespace bezant::sim
