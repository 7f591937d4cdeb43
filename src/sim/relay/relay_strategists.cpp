// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_strategists.hpp"

#include <algorithm>
#include <utility>

namespace bezant::sim {

RelayStrategists::RelayStrategists(const Scenario& scenario, RelayEngine& engine)
    : engine_(engine),
      gamma_(scenario.attack.gamma),
      shares_(scenario.mining.shares),
      strategists_(scenario.attack, gamma_, scenario.own),
      random_(Random{scenario.seed}.stream("attack")) {
    for (const Strategist& each : strategists_.all()) miners_.push_back({.strategist = &each});
    engine.distrust(*this, attackers_of(scenario.attack));
}

RelayStrategists::Miner* RelayStrategists::miner_of(ParticipantId who) {
    const auto found =
        std::ranges::find(miners_, who, [](const Miner& each) { return each.strategist->who; });
    return found == miners_.end() ? nullptr : &*found;
}

std::vector<RelayBlockIndex> RelayStrategists::secret_tips() const {
    std::vector<RelayBlockIndex> tips;
    for (const Miner& miner : miners_) tips.push_back(miner.secret);
    return tips;
}

void RelayStrategists::find_block(ParticipantId who, std::uint32_t bytes) {
    Miner* const miner = miner_of(who);
    RelayBlockIndex parent = miner != nullptr ? miner->secret : engine_.tip_of(who);
    const bool has_own_branch = miner != nullptr && (engine_.blocks()[parent].miner == who ||
                                                     parent != engine_.tip_of(who));
    if (gamma_ && !has_own_branch) engine_.hand_over(parent = draw_side(parent), who);
    if (miner != &miners_.front()) count_tie(parent);
    if (miner == nullptr) {
        engine_.find_block(who, bytes);
        return;
    }
    // In a tie of others it takes one side, and races against the other.
    for (const RelayBlockIndex rival : rivals_at(height_of(parent)))
        if (gamma_ && !has_own_branch && miner->known == parent) miner->known = rival;
    miner->secret = engine_.find_secret_block(who, parent, bytes);
    decide(*miner, false);
}

void RelayStrategists::heard(ParticipantId who, RelayBlockIndex block) {
    Miner& miner = *miner_of(who);
    const bool is_higher = height_of(block) > height_of(miner.known);
    if (is_higher) miner.known = block;
    if (miner.is_adopting) follow(miner);
    if (!is_higher) return;
    if (&miner == &miners_.front()) {
        ++heard_;
        hearing_us_ += engine_.now_us() - engine_.blocks()[block].published_us;
    }
    decide(miner, true);
}

RaceStanding RelayStrategists::standing_of(Miner& miner) const {
    const RelayBlockIndex fork = engine_.fork_point(miner.secret, miner.known);
    const auto blocks = engine_.blocks();
    return {
        .state = {.ours = height_of(miner.secret) - height_of(fork),
                  .theirs = height_of(miner.known) - height_of(fork),
                  .fork = miner.fork},
        .settled = height_of(fork),
        .won = miner.won.up_to(
            fork, [&](RelayBlockIndex block) { return blocks[block].parent; },
            [&](RelayBlockIndex block) { return blocks[block].miner == miner.strategist->who; })};
}

void RelayStrategists::decide(Miner& miner, bool is_theirs) {
    miner.fork = fork_after_block(miner.fork, is_theirs);
    const RaceStanding standing = standing_of(miner);
    const RaceState& state = standing.state;
    if (state.ours == 0 && state.theirs == 0) return;
    const Duration now{static_cast<std::int64_t>(engine_.now_us())};
    const auto [action, published] = miner.strategist->decide(standing, now);
    miner.is_adopting = action == RaceAction::adopt;
    if (action != RaceAction::wait) miner.matched.reset();
    if (action == RaceAction::adopt) follow(miner);
    if (published > 0) publish(miner, height_of(miner.secret) - state.ours + published);
    miner.fork = fork_after_action(miner.fork, action);
    if (&miner == &miners_.front()) strategists_.decided(now, state, {action, published});
}

void RelayStrategists::publish(Miner& miner, std::uint32_t height) {
    RelayBlockIndex last = miner.secret;
    while (height_of(last) > height) last = engine_.blocks()[last].parent;
    engine_.publish(last);
    if (height > height_of(miner.known)) {
        miner.known = last;
    } else {
        miner.matched = last;
    }
}

void RelayStrategists::follow(Miner& miner) {
    const RelayBlockIndex tip = engine_.tip_of(miner.strategist->who);
    if (height_of(tip) > height_of(miner.secret)) miner.secret = tip;
}

void RelayStrategists::end_races() {
    for (Miner& miner : miners_) {
        if (height_of(miner.secret) > height_of(miner.known))
            publish(miner, height_of(miner.secret));
    }
}

std::vector<RelayBlockIndex> RelayStrategists::rivals_at(std::uint32_t height) const {
    std::vector<RelayBlockIndex> rivals;
    for (const Miner& miner : miners_) {
        if (!miner.matched || height_of(*miner.matched) != height) continue;
        for (const RelayBlockIndex block : {*miner.matched, miner.known}) {
            if (height_of(block) == height && std::ranges::count(rivals, block) == 0)
                rivals.push_back(block);
        }
    }
    return rivals;
}

RelayBlockIndex RelayStrategists::draw_side(RelayBlockIndex tip) {
    const auto is_honest = [&](RelayBlockIndex block) {
        return engine_.is_honest(engine_.blocks()[block].miner);
    };
    std::vector<RelayBlockIndex> rivals = rivals_at(height_of(tip));
    if (rivals.empty() || engine_.has_overflowed()) return tip;
    const auto honest = std::ranges::find_if(rivals, is_honest);
    std::optional<RelayBlockIndex> honest_side;
    if (honest != rivals.end()) honest_side = *honest;
    if (is_honest(tip)) honest_side = tip;
    std::erase_if(rivals, is_honest);
    const std::uint64_t weight = honest_side ? one_million - *gamma_ : 0;
    const bool is_honest_side =
        weight > 0 && random_.chance(weight, weight + *gamma_ * std::uint64_t{rivals.size()});
    return is_honest_side || rivals.empty() ? honest_side.value_or(tip) : random_.pick(rivals);
}

// As TieCensus does, by hash rate.
void RelayStrategists::count_tie(RelayBlockIndex parent) {
    const Miner& first = miners_.front();
    if (!first.matched || height_of(*first.matched) != height_of(engine_.best())) return;
    ++ties_;
    if (gamma_) {  // only the finder has taken a side
        tie_shares_ += parent == *first.matched ? 1 : 0;
        return;
    }
    std::uint64_t on_its_block = 0;
    for (ParticipantId who = 0; who < shares_.size(); ++who) {
        if (engine_.tip_of(who) == *first.matched && who != first.strategist->who)
            on_its_block += shares_[who];
    }
    tie_shares_ += ratio(on_its_block, one_million - shares_[first.strategist->who]);
}

RaceResults RelayStrategists::results(RelayBlockIndex tip) const {
    RaceResults results{.found = {}, .ties = ties_};
    for (const Strategist& each : strategists_.all())
        results.found.push_back(share_of_miner(engine_.blocks(), tip, each.who));
    if (ties_ > 0) results.tie_share = tie_shares_ / static_cast<double>(ties_);
    std::uint64_t published = 0;
    std::uint64_t withheld_us = 0;
    for (const RelayBlock& block : engine_.blocks().subspan(1)) {
        if (block.is_secret || block.miner != miners_.front().strategist->who) continue;
        ++published;
        withheld_us += block.published_us - block.found_us;
    }
    results.withheld_seconds = ratio(withheld_us, published) / 1e6;
    return results;
}

MinerShare share_of_miner(std::span<const RelayBlock> blocks, RelayBlockIndex tip,
                          ParticipantId miner) {
    MinerShare share;
    for (auto block = static_cast<RelayBlockIndex>(blocks.size() - 1); block > 0; --block) {
        const bool is_own = blocks[block].miner == miner;
        if (block == tip) {
            ++(is_own ? share.own : share.others);
            tip = blocks[block].parent;
        } else {
            ++(is_own ? share.own_stale : share.others_stale);
        }
    }
    return share;
}

}  // namespace bezant::sim
