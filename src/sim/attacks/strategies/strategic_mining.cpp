// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/strategies/strategic_mining.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/attacks/strategies/strategic_miner.hpp"
#include "sim/deviations/census.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// Number of blocks that are mined, where the scenario has rounds.
constexpr std::uint32_t strategic_mining_blocks_default = 1'000;

std::optional<MinerShare> found_if_honest(const World& attacked, ParticipantId miner,
                                          std::uint64_t height) {
    if (attacked.progress() < 1) return std::nullopt;  // the run has failed, or was given up
    Scenario scenario = honest_control(attacked.scenario(), height);
    std::ranges::copy(attacked.census().inflicted, std::back_inserter(scenario.faults));
    // The same faults strike only in a run of the same length.
    if (!attacked.census().faults.first_disturbance().empty()) {
        scenario.workload.blocks = 0;
        scenario.workload.duration = attacked.census().hash_rates.span();
    }
    World control{std::move(scenario), attacked.graph(), nullptr};
    if (!control.run()) return std::nullopt;
    return share_of_miner(control, miner);
}

/// Returns what may have made ties end otherwise than `attack.gamma` asks; empty if nothing did.
Sentence cause_of_other_ties(const World& world, PartsPerMillion asked, PartsPerMillion arranged) {
    if (world.scenario().own.fork_choice)
        return "it says which block arrives first, and your rule for forks then chooses";
    if (did_work_decide_ties(world)) {
        return "branches of equal length differed in work, and work decided between them; set "
               "network.schedule = \"fixed\" or \"retarget\"";
    }
    if (arranged < asked) {
        return "the finder of the rival block mines on that; use sampled proof of work, or more "
               "participants";
    }
    if (world.census().have_rates_changed) return "hash rates changed";
    return world.census().faults.first_disturbance();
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
    if (found == strategists_.all().end()) return neutral_middle(seat, control.world());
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
    RaceResults results{.found = {},
                        .spread = spread_time_of(world),
                        .broken_assumption = broken_assumption(world, {}),
                        .tie_share = ties_.mean_share(),
                        .ties = ties_.count(),
                        .withheld_seconds = seconds_withheld(world, first),
                        .connections = ratio(world.graph().degree(first), world.size() - 1)};
    const Census& census = world.census();
    const bool has_failed = !census.faults.first_disturbance().empty();
    for (const Strategist& each : strategists_.all()) {
        results.found.push_back(share_of_miner(world, each.who));
        if (has_failed || census.have_rates_changed)
            results.hash_shares.push_back(census.hash_rates.share_of(each.who).effective);
    }
    if (settings_.gamma)
        results.cause_of_other_ties =
            cause_of_other_ties(world, *settings_.gamma, ties_network_.tie_share);
    if (results.spread.favours_large_miners() || has_failed)
        results.found_honestly = found_if_honest(world, first, results.found.front().main_chain());
    return strategists_.outcome(results);
}

}  // namespace bezant::sim
