// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/signers/double_signing.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "core/participant/forwarding_effects.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "sim/actor.hpp"
#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/results/wording.hpp"
#include "sim/topology/graph_distance.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// A signer that runs its key twice while a partition lasts, as two unmodified participants (Bano
/// et al. 2021, "Twins: BFT Systems Made Robust"). The first serves the signer's own side, and has
/// the disk. The second serves its neighbours on the other side, and lives as long as these
/// connections. Both sign on when they see a vote of the other, which stops an honest signer.
class TwoFacedSigner final : public Actor {
public:
    /// The world must outlive the actor.
    TwoFacedSigner(const Seat& seat, const World& world);

    void handle(const Event& event, Time now, Effects& effects) override;
    [[nodiscard]] const Participant* participant() const override { return &first_; }
    [[nodiscard]] bool is_honest() const override { return false; }

private:
    class SecondsEffects;

    [[nodiscard]] bool is_for_second(const Event& event, Time now);
    void start_second(Time now, Effects& effects);

    Seat seat_;  ///< without its stored blocks
    const World& world_;
    Participant first_;
    std::optional<Participant> second_;
    std::set<PeerId> seconds_peers_;
    std::multimap<Timer, Time> seconds_timers_;
};

/// Gives an event to a participant, and resumes its key if that has stopped it.
void handle_and_sign_on(Participant& participant, const Event& event, Time now, Effects& effects) {
    participant.handle(event, now, effects);
    const SignedChain& signing = *participant.signed_chain();
    if (signing.voter().is_suspended() && signing.recovery().check_resume())
        participant.handle(SigningInput{SigningInput::Kind::resume}, now, effects);
}

/// The second participant stores nothing, and reports only the blocks that it proposes.
class TwoFacedSigner::SecondsEffects final : public ForwardingEffects {
public:
    SecondsEffects(TwoFacedSigner& signer, Effects& outer)
        : ForwardingEffects(outer), signer_(signer) {}

    void store(BlockIndex /*block*/) override {}
    void keep(const SigningInput& /*file*/) override {}
    void set_timer(Timer timer, Time at) override {
        signer_.seconds_timers_.emplace(timer, at);
        target().set_timer(timer, at);
    }
    void disconnect(PeerId peer, Misconduct why) override {
        signer_.seconds_peers_.erase(peer);
        target().disconnect(peer, why);
    }
    void notice(const Notice& notice) override {
        if (std::holds_alternative<BlockMined>(notice)) target().notice(notice);
    }

private:
    TwoFacedSigner& signer_;
};

TwoFacedSigner::TwoFacedSigner(const Seat& seat, const World& world)
    : seat_(seat),
      world_(world),
      first_(seat.archive, seat.signer(), seat.options, seat.random, seat.stored) {
    seat_.stored = {};
}

void TwoFacedSigner::handle(const Event& event, Time now, Effects& effects) {
    if (!is_for_second(event, now)) return handle_and_sign_on(first_, event, now, effects);
    SecondsEffects seconds_effects{*this, effects};
    if (!second_ && !seconds_peers_.empty()) start_second(now, seconds_effects);
    if (second_) handle_and_sign_on(*second_, event, now, seconds_effects);
    if (seconds_peers_.empty()) second_.reset();
}

/// Tells whose event this is, and notes which peers and timers belong to the second participant.
bool TwoFacedSigner::is_for_second(const Event& event, Time now) {
    if (const auto* arrived = std::get_if<MessageArrived>(&event))
        return seconds_peers_.contains(arrived->peer);
    if (const auto* gone = std::get_if<PeerDisconnected>(&event))
        return seconds_peers_.erase(gone->peer) > 0;
    if (const auto* connected = std::get_if<PeerConnected>(&event)) {
        const auto other = world_.participant_behind(seat_.id, connected->peer);
        return other && world_.is_partitioned(edge_of(seat_.id, *other)) &&
               seconds_peers_.insert(connected->peer).second;
    }
    const auto* fired = std::get_if<TimerFired>(&event);
    if (fired == nullptr) return false;
    // Both participants may have set the same timer.
    const auto [begin, end] = seconds_timers_.equal_range(fired->timer);
    const auto due = std::find_if(begin, end, [&](const auto& each) { return each.second <= now; });
    if (due == end) return false;
    seconds_timers_.erase(due);
    return true;
}

/// The second participant begins with the genesis block, and gets the chain from its peers.
void TwoFacedSigner::start_second(Time now, Effects& effects) {
    Participant& second =
        second_.emplace(seat_.archive, seat_.signer(), seat_.options, Random{seat_.random.next()});
    second.handle(Started{}, now, effects);
    second.handle(
        SigningInput{SigningInput::Kind::record, file_with(VoteRecord{seat_.key.public_key()})},
        now, effects);
    second.handle(MiningSwitched{true}, now, effects);
}

// The partition of a scenario that has none, and the length of a stream that replaces rounds.
constexpr Duration own_partition_begins = seconds(2);
constexpr Duration own_partition_ends = seconds(30);
constexpr Duration own_stream_ends = seconds(40);

/// Returns the last half of the honest signers, and all who are nearer to them than to the other
/// signers. So the sides are connected if the network allows it.
std::vector<ParticipantId> second_half(const Scenario& scenario, const Graph& graph) {
    const std::vector<ParticipantId> dishonest = attackers_of(scenario.attack);
    std::vector<ParticipantId> honest;
    for (ParticipantId who = 0; who < scenario.network.signers || honest.size() < 2; ++who)
        if (std::ranges::count(dishonest, who) == 0) honest.push_back(who);

    std::vector<std::uint32_t> nearest(graph.node_count(), UINT32_MAX);
    std::vector<bool> is_second(graph.node_count());
    for (std::size_t i = 0; i < honest.size(); ++i) {
        const std::vector<std::uint32_t> hops = hop_distances(graph, honest[i]);
        for (ParticipantId who = 0; who < hops.size(); ++who) {
            if (hops[who] >= nearest[who]) continue;
            nearest[who] = hops[who];
            is_second[who] = i >= honest.size() / 2;
        }
    }
    std::vector<ParticipantId> side;
    for (ParticipantId who = 0; who < is_second.size(); ++who)
        if (is_second[who]) side.push_back(who);
    return side;
}

}  // namespace

void DoubleSigning::prepare(Scenario& scenario, Graph& graph) {
    WorkloadSettings& workload = scenario.workload;
    const bool has_partition =
        std::ranges::count(scenario.faults, FaultKind::partition, &Fault::kind) > 0 ||
        (scenario.chaos.until > Duration{} && scenario.chaos.partitions);
    if (workload.kind == WorkloadKind::rounds) {
        make_stream(workload, 0);
        workload.duration = own_stream_ends;
        for (const Fault& fault : scenario.faults)
            workload.duration = std::max(workload.duration, fault.end());
    }
    if (has_partition) return;
    const Duration end = std::clamp(workload.duration, own_partition_begins, own_partition_ends);
    scenario.faults.push_back({.kind = FaultKind::partition,
                               .at = own_partition_begins,
                               .participants = second_half(scenario, graph),
                               .neighbour = {}});
    scenario.faults.push_back(healing_of(scenario.faults.back().participants, end));
}

std::unique_ptr<Actor> DoubleSigning::take(Seat& seat, AttackControl& control) {
    if (std::ranges::count(dishonest_, seat.id) == 0) return nullptr;
    control.let_cross_partitions(seat.id);
    return std::make_unique<TwoFacedSigner>(seat, control.world());
}

void DoubleSigning::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    const auto* moved = std::get_if<TipMoved>(&notice);
    const World& world = control.world();
    if (moved == nullptr || has_forked_ || !world.is_honest(who)) return;
    const BlockIndex block = moved->change.to;
    const Height height = world.archive().blocks()[block].height;
    const Holder first = first_holders_.try_emplace(height, block, who).first->second;
    if (first.block == block) return;
    has_forked_ = true;
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("{} and {} have different blocks {}, and each block has a certificate",
                         named(first.who), named(who), height.value));
}

AttackOutcome DoubleSigning::outcome(const World& world) const {
    const std::size_t all = world.scenario().network.signers;
    const std::size_t quorum = quorum_of(all);
    const std::size_t needed = 2 * quorum - all;
    AttackOutcome outcome{
        .name = "double-sign",
        .succeeded = has_forked_,
        .detail = sentence("Of {}, {} signed on each side that they could reach. ",
                           counted(all, "signer"), dishonest_.size()),
        .story = story_.steps(),
        .theory_odds = {}};
    outcome.figures = {figure_named("signers_needed", needed)};
    if (has_forked_) {
        outcome.detail += fmt::format(
            "So both sides had a quorum of {}, and took different blocks for final. Participants "
            "stop when they see both certificates, which prove who has signed twice. People must "
            "then choose a chain and new signers.",
            quorum);
    } else if (dishonest_.size() < needed) {
        outcome.detail += fmt::format(
            "Two quorums of {} share at least {}, and an honest one never signs twice. So at most "
            "one side made blocks, and the other waited.",
            quorum, counted(needed, "signer"));
    } else {
        outcome.detail +=
            "They are enough for a fork, but one side had no payments or no quorum. A side needs "
            "enough honest signers, and links to the dishonest ones; attack.connections = 1 gives "
            "those.";
    }
    return outcome;
}

}  // namespace bezant::sim
