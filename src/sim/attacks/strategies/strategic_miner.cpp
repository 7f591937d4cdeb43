// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/strategies/strategic_miner.hpp"

namespace bezant::sim {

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

}  // namespace bezant::sim
