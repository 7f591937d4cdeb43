// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/inflate.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "core/base/check.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/mempool/block_template.hpp"
#include "core/participant/forwarding_effects.hpp"
#include "core/participant/limits.hpp"
#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// How much the greedy miner claims in addition to subsidy and fees.
constexpr Amount greed = bezants(1'000);

/// The actor of the inflate attack. While the plan is greedy, it changes each block before it is
/// mined. It announces the blocks that it finds itself, since its honest participant would refuse
/// them.
class GreedyMiner final : public Deceiver {
public:
    GreedyMiner(const Seat& seat, Inflate::Plan& plan);

protected:
    void handle_honestly(const Event& event, Time now, Effects& effects) override;

private:
    class Effects;
    struct Job {
        std::uint64_t number = 0;
        Block block;
    };

    [[nodiscard]] Block greedy_block(Time now);
    void found(std::uint64_t job, std::uint32_t nonce, Time now, bezant::Effects& effects);
    void publish(const Block& block, bezant::Effects& effects);

    Inflate::Plan& plan_;
    Archive& archive_;
    SigningKey key_;
    std::vector<Job> jobs_;  ///< greedy blocks that are being mined on this tip
};

/// Replaces each honest block that is to be mined by a greedy one.
class GreedyMiner::Effects final : public ForwardingEffects {
public:
    Effects(bezant::Effects& target, GreedyMiner& miner, Time now)
        : ForwardingEffects(target), miner_(miner), now_(now) {}

    void mine(const MiningJob& job) override {
        if (!miner_.plan_.is_greedy) return target().mine(job);
        if (miner_.jobs_.size() == mining_jobs_max) miner_.jobs_.erase(miner_.jobs_.begin());
        miner_.jobs_.push_back({.number = job.job, .block = miner_.greedy_block(now_)});
        target().mine({.job = job.job, .header = miner_.jobs_.back().block.header});
    }
    void stop_mining() override {
        miner_.jobs_.clear();
        target().stop_mining();
    }

private:
    GreedyMiner& miner_;
    Time now_;
};

GreedyMiner::GreedyMiner(const Seat& seat, Inflate::Plan& plan)
    : Deceiver(seat, plan.lie), plan_(plan), archive_(seat.archive), key_(seat.key) {}

void GreedyMiner::handle_honestly(const Event& event, Time now, bezant::Effects& effects) {
    if (const auto* nonce = std::get_if<NonceFound>(&event);
        nonce != nullptr && std::ranges::find(jobs_, nonce->job, &Job::number) != jobs_.end())
        return found(nonce->job, nonce->nonce, now, effects);
    if (std::holds_alternative<BlockGranted>(event) && plan_.is_greedy)
        return publish(greedy_block(now), effects);
    Effects changed{effects, *this, now};
    honest_participant().handle(event, now, changed);
}

// The signature is valid, since a miner may sign any claim. Only the rules on sums stop it.
Block GreedyMiner::greedy_block(Time now) {
    Block block = make_block_template(archive_, honest_participant().mempool(),
                                      honest_participant().chain().tip(), key_,
                                      public_key_hash(key_.public_key()), now);
    const auto& rewards = block.transactions.front().outputs;
    const Amount due = rewards.empty() ? Amount{} : rewards.front().amount;
    sign_as_miner(block, Amount{due.value + greed.value}, key_, archive_.parameters());
    block.header.merkle_root = merkle_root(block);
    return block;
}

void GreedyMiner::found(std::uint64_t job, std::uint32_t nonce, Time now,
                        bezant::Effects& effects) {
    const auto solved = std::ranges::find(jobs_, job, &Job::number);
    Block block = std::move(solved->block);
    jobs_.clear();
    block.header.nonce = nonce;
    publish(block, effects);
    // The honest participant does not know that a block was found, so it must be asked for a new
    // job.
    handle_honestly(MiningSwitched{.on = false}, now, effects);
    handle_honestly(MiningSwitched{.on = true}, now, effects);
}

void GreedyMiner::publish(const Block& block, bezant::Effects& effects) {
    const auto index = archive_.add_block(block);
    CHECK(index, "a greedy block has its own merkle root, and the tip as its parent");
    plan_.blocks.push_back(*index);
    plan_.lie = Lie{.announcement = Headers{.headers = {*index}},
                    .block = *index,
                    .answer = BlockMessage{.block = *index}};
    effects.notice(BlockMined{.block = *index});
    tell_all(effects);
}

/// The attacker's least share of the hash rate. With less it would take long to find a block.
constexpr PartsPerMillion share_min = 200'000;

}  // namespace

void Inflate::prepare(Scenario& scenario, Graph& /*graph*/) {
    if (share_of(scenario, settings_.attacker) < share_min)
        give_share(scenario, settings_.attacker, share_min);
}

std::unique_ptr<Actor> Inflate::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<GreedyMiner>(seat, plan_);
}

void Inflate::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (patience_.is_over(control, notice)) plan_.is_greedy = false;
    const Duration at = control.world().elapsed();
    const Archive& archive = control.world().archive();
    if (const auto* mined = std::get_if<BlockMined>(&notice);
        mined != nullptr && who == settings_.attacker && plan_.is_greedy &&
        told_.insert(mined->block).second) {
        const TransactionIndex coinbase = archive.body(mined->block).front();
        story_.tell(
            StepKind::move, at,
            sentence("{0} finds block {1}. In it, {0} pays itself {2} BZT, {3} more than the rules "
                     "allow. It sends the block to its peers",
                     named(who), archive.blocks()[mined->block].height.value,
                     to_text(archive.transactions()[coinbase].transaction.outputs.front().amount),
                     to_text(greed)));
    }
    const auto refusal = refusal_in(notice, who, settings_.attacker);
    if (!refusal || who == settings_.attacker) return;
    if (std::holds_alternative<PeerDropped>(notice)) {
        dropped_by_.push_back(who);
        reconnect(control, settings_.attacker, who, reconnect_delay);
    } else if (const auto* block = std::get_if<BlockRefused>(&notice);
               block != nullptr &&
               std::ranges::find(plan_.blocks, block->block) != plan_.blocks.end()) {
        plan_.is_greedy = false;  // one refusal is enough: from now on the attacker mines honestly
        refused_by_.push_back(who);
    } else {
        return;
    }
    story_.tell(StepKind::refusal, at, *refusal);
}

AttackOutcome Inflate::outcome(const World& world) const {
    const BlockTree& blocks = world.archive().blocks();
    const Sentence attacker = named(settings_.attacker);
    AttackOutcome outcome{.name = "inflate",
                          .succeeded = false,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {}};
    outcome.succeeded = std::ranges::any_of(plan_.blocks, [&](BlockIndex block) {
        return blocks.is_ancestor(block, world.common_tip());
    });
    if (plan_.blocks.empty()) {
        outcome.detail = sentence("{} never found a block.", attacker);
    } else if (refused_by_.empty() && !outcome.succeeded) {
        outcome.detail = sentence("The blocks of {} reached nobody.", attacker);
    } else if (outcome.succeeded) {
        outcome.detail =
            "A block that creates too much money is in the chain, which must never happen.";
    } else {
        outcome.detail = sentence(
            "Everyone adds up the sums of a block before building on it. {0} refused this one: a "
            "miner may take only the subsidy and the fees. Nobody else lost anything. {1} lost the "
            "reward of {2} and the work in it, and was disconnected by {3}.",
            named(refused_by_), attacker, counted(told_.size(), "block"), named(dropped_by_));
    }
    return outcome;
}

}  // namespace bezant::sim
