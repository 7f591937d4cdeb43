// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/strategies/strategic_mining.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "sim/attacks/secret_miner.hpp"
#include "sim/attacks/strategies/strategists.hpp"
#include "sim/attacks/strategies/won_blocks.hpp"
#include "sim/deviations/census.hpp"
#include "sim/observed_world.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// A miner that publishes its blocks when a strategy says so. The strategy decides each time that
/// somebody has found a block. The state of the race is read from the two chains, which consist of
/// real blocks with real work.
class StrategicMiner final : public SecretMiner {
public:
    /// Called with each decision. `shown` is the last block of the miner that others may have now.
    using Witness = std::function<void(const RaceState&, Strategist::Decision, BlockIndex shown)>;

    /// The strategist and the world must outlive the actor.
    StrategicMiner(const Seat& seat, const Strategist& strategist, const ObservedWorld& world,
                   Witness witness)
        : SecretMiner(seat), strategist_(strategist), world_(world), witness_(std::move(witness)) {}

    void handle(const Event& event, Time now, Effects& effects) override;

private:
    [[nodiscard]] RaceState race() const;
    [[nodiscard]] std::uint32_t won_up_to(BlockIndex last);
    void decide(Time now, Effects& effects);
    void act(const RaceState& state, Time now, Effects& effects);
    void end_race(Time now, Effects& effects);

    const Strategist& strategist_;
    const ObservedWorld& world_;
    Witness witness_;
    WonBlocks won_;
    RaceFork fork_ = RaceFork::irrelevant;
    BlockIndex ours_ = no_block;    ///< the secret tip at the last decision
    BlockIndex theirs_ = no_block;  ///< the best public block then
    bool adopting_ = false;         ///< until the bodies of the public chain have arrived
};

void StrategicMiner::handle(const Event& event, Time now, Effects& effects) {
    const auto* switched = std::get_if<MiningSwitched>(&event);
    if (switched != nullptr && !switched->on && is_secret()) end_race(now, effects);
    SecretMiner::handle(event, now, effects);
    if (switched != nullptr && switched->on && !is_secret()) {
        start_secret_branch({}, now, effects);
        ours_ = secret_tip();
        theirs_ = best_known();
    }
    if (is_secret()) decide(now, effects);
}

/// Mining ends, so the secret blocks are published now if they can win.
void StrategicMiner::end_race(Time now, Effects& effects) {
    const RaceState state = race();
    if (state.ours > state.theirs) publish(secret_tip(), now, effects);
}

RaceState StrategicMiner::race() const {
    const std::uint32_t fork =
        blocks()[blocks().fork_point(secret_tip(), best_known())].height.value;
    return {.ours = blocks()[secret_tip()].height.value - fork,
            .theirs = blocks()[best_known()].height.value - fork,
            .fork = fork_};
}

std::uint32_t StrategicMiner::won_up_to(BlockIndex last) {
    return won_.up_to(
        last.value, [&](std::uint32_t block) { return blocks()[BlockIndex{block}].parent.value; },
        [&](std::uint32_t block) {
            const BlockHistory* history = world_.history(BlockIndex{block});
            return history != nullptr && history->miner == strategist_.who;
        });
}

void StrategicMiner::decide(Time now, Effects& effects) {
    if (adopting_) follow(now, effects);
    const bool is_ours = secret_tip() != ours_ && !blocks().is_ancestor(secret_tip(), best_known());
    const bool is_theirs = best_known() != theirs_;
    ours_ = secret_tip();
    theirs_ = best_known();
    if (!is_ours && !is_theirs) return;
    fork_ = fork_after_block(fork_, is_theirs);
    const RaceState state = race();
    const bool is_race = state.ours > 0 || state.theirs > 0;
    if (is_race) act(state, now, effects);
    ours_ = secret_tip();
    theirs_ = best_known();
}

void StrategicMiner::act(const RaceState& state, Time now, Effects& effects) {
    const BlockIndex fork = blocks().fork_point(secret_tip(), best_known());
    const std::uint32_t settled = blocks()[fork].height.value;
    const auto [action, published] = strategist_.decide(
        {.state = state, .settled = settled, .won = won_up_to(fork)}, world_.elapsed());
    BlockIndex shown = no_block;
    adopting_ = action == RaceAction::adopt;
    if (adopting_) follow(now, effects);
    if (published > 0) {
        shown = blocks().ancestor(secret_tip(), Height{settled + published});
        publish(shown, now, effects);
    }
    fork_ = fork_after_action(fork_, action);
    witness_(state, {action, published}, shown);
}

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
