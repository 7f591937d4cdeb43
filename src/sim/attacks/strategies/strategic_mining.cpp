// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/strategies/strategic_mining.hpp"

#include <algorithm>
#include <utility>

#include "sim/attacks/strategies/strategic_miner.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/results/quantiles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// Number of blocks that are mined, where the scenario has rounds.
constexpr std::uint32_t strategic_mining_blocks_default = 1'000;

/// Returns how long the last blocks of the main chain took to reach the last participant, in
/// seconds. It is the median, because ties hold up some blocks for long.
double seconds_to_reach_all(const World& world) {
    const BlockTree& blocks = world.archive().blocks();
    Quantiles times;
    for (BlockIndex block = world.common_tip(); block != genesis_index;
         block = blocks[block].parent) {
        const BlockHistory* history = world.history(block);
        if (history == nullptr || history->reached.empty()) break;
        times.add(std::ranges::max(history->reached).value_or(Duration{}) -
                  history->published.value_or(Duration{}));
    }
    const Duration median = times.at(one_million / 2);
    return static_cast<double>(median.microseconds) / 1e6;
}

bool may_rates_change(const Scenario& scenario) {
    const auto stops = [](const Fault& fault) {
        return fault.kind == FaultKind::crash || fault.kind == FaultKind::leave;
    };
    const bool do_miners_switch =
        !scenario.mining.switchers.empty() && schedule_of(scenario) != TargetSchedule::fixed;
    return !scenario.hash_rate_changes.empty() || do_miners_switch ||
           scenario.churn.until > Duration{} ||
           (scenario.chaos.until > Duration{} && scenario.chaos.crashes) ||
           std::ranges::any_of(scenario.faults, stops);
}

std::optional<MinerShare> found_if_honest(const World& attacked, ParticipantId miner,
                                          std::uint64_t height) {
    if (attacked.progress() < 1) return std::nullopt;  // the run has failed, or was given up
    World control{honest_control(attacked.scenario(), height), attacked.graph(), nullptr};
    if (!control.run()) return std::nullopt;
    return share_of_miner(control, miner);
}

}  // namespace

void StrategicMining::prepare(Scenario& scenario, Graph& graph) {
    make_stream(scenario.workload, strategic_mining_blocks_default);
    give_shares(scenario, strategists_shares(settings_));
    std::optional<PartsPerMillion> gamma;
    if (settings_.gamma) {
        ties_network_ = make_tie_network(scenario, graph, *settings_.gamma);
        gamma = ties_network_.tie_share;
    }
    shares_ = scenario.mining.shares;
    strategists_ = Strategists{settings_, gamma, scenario.own};
}

void StrategicMining::begun(AttackControl& control) {
    near_miners_.begin(control, ties_network_, settings_.attacker, shares_);
}

std::unique_ptr<Actor> StrategicMining::take(Seat& seat, AttackControl& control) {
    const auto found = std::ranges::find(strategists_.all(), seat.id, &Strategist::who);
    if (found == strategists_.all().end()) return nullptr;
    return std::make_unique<StrategicMiner>(
        seat, *found, control.world(),
        [this, &control, who = seat.id](const RaceState& state, Strategist::Decision decision,
                                        BlockIndex shown) {
            if (who == settings_.attacker) on_decision(control, state, decision, shown);
        });
}

void StrategicMining::on_decision(AttackControl& control, const RaceState& state,
                                  Strategist::Decision decision, BlockIndex shown) {
    const RaceAction action = decision.action;
    if (action == RaceAction::match) ties_.begin(shown);
    if (action == RaceAction::adopt || action == RaceAction::overtake) ties_.drop();
    strategists_.decided(control.world().elapsed(), state, decision);
}

void StrategicMining::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    const auto* mined = std::get_if<BlockMined>(&notice);
    if (mined == nullptr || who == settings_.attacker) return;
    ties_.end(control.world(), {.by = who, .block = mined->block}, settings_.attacker, shares_);
    near_miners_.found(control, who, shares_);
}

AttackOutcome StrategicMining::outcome(const World& world) const {
    const ParticipantId first = settings_.attacker;
    RaceResults results{
        .found = {},
        .do_delays_matter = do_delays_matter(seconds_to_reach_all(world),
                                             world.chain_figures().block_interval_seconds()),
        .may_rates_change = may_rates_change(world.scenario()),
        .tie_share = ties_.mean_share(),
        .ties = ties_.count(),
        .withheld_seconds = seconds_withheld(world, first),
        .connections = ratio(world.graph().degree(first), world.size() - 1)};
    for (const Strategist& each : strategists_.all())
        results.found.push_back(share_of_miner(world, each.who));
    if (results.do_delays_matter && !results.may_rates_change)
        results.found_honestly = found_if_honest(world, first, results.found.front().main_chain());
    return strategists_.outcome(results);
}

}  // namespace bezant::sim
