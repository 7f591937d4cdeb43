// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/tamper.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/roles.hpp"
#include "sim/links/link.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr Duration rejoins_after = milliseconds(10);

constexpr std::uint32_t depth_min = 2;         ///< blocks on top of the altered one
constexpr std::uint32_t more_rounds_max = 20;  ///< as long as no payment is old enough

}  // namespace

std::optional<Newcomer> newcomer_of(const AttackSettings& attack, const Graph& graph) {
    if (attack.victim && graph.has_edge(attack.attacker, *attack.victim))
        return Newcomer{*attack.victim, attack.attacker};
    const auto neighbours = graph.neighbours(attack.attacker);
    const auto fewest = std::ranges::min_element(
        neighbours, {}, [&](NodeIndex neighbour) { return graph.degree(neighbour); });
    if (fewest == neighbours.end()) return std::nullopt;
    return Newcomer{*fewest, attack.attacker};
}

void Newcomer::restart_empty(AttackControl& control) {
    has_restarted_ = true;
    Fault fault{
        .kind = FaultKind::crash, .at = {}, .participants = {self_}, .neighbour = {}, .skew = {}};
    control.inflict(fault);
    fault.kind = FaultKind::disconnect;
    for (const NodeIndex neighbour : control.world().graph().neighbours(self_)) {
        if (neighbour == only_neighbour_) continue;
        fault.neighbour = neighbour;
        control.inflict(fault);
    }
    fault.kind = FaultKind::restart;
    fault.neighbour = {};
    fault.at = rejoins_after;
    control.inflict(fault);
}

void Newcomer::clear_disk(Seat& seat) const {
    if (has_restarted_ && seat.id == self_) seat.stored = {};
}

void Newcomer::reconnect_to_attacker(AttackControl& control) const {
    reconnect(control, only_neighbour_, self_, rejoins_after);
}

void Newcomer::reconnect_to_all(AttackControl& control) const {
    reconnect_to_attacker(control);
    for (const NodeIndex neighbour : control.world().graph().neighbours(self_))
        if (neighbour != only_neighbour_) reconnect(control, self_, neighbour, rejoins_after);
}

void Tamper::prepare(Scenario& scenario, Graph& graph) {
    newcomer_ = newcomer_of(settings_, graph);
    done_ = !newcomer_;
    scenario.workload.kind = WorkloadKind::rounds;
    rounds_ = scenario.workload.rounds;
    // The greeting, the headers, the request for a block and the block cross the link one after the
    // other.
    constexpr std::int64_t crossings = 6;
    pace_ = milliseconds(50) + longest_delay(graph, scenario.link) * crossings;
}

std::unique_ptr<Actor> Tamper::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id == settings_.attacker) return std::make_unique<Deceiver>(seat, lie_);
    if (newcomer_) newcomer_->clear_disk(seat);
    return nullptr;
}

void Tamper::round_started(AttackControl& control, std::uint32_t round) {
    if (round <= rounds_ || buried_ || done_) return;
    true_tip_ = control.world().common_tip();
    buried_ = find_buried(control.world().archive(), true_tip_, depth_min);
    if (buried_) start_telling(control);
    done_ = !buried_ && round > rounds_ + more_rounds_max;
}

void Tamper::start_telling(AttackControl& control) {
    const Archive& archive = control.world().archive();
    versions_ = alter(archive, *buried_, control.key_of(settings_.attacker));
    newcomer_->restart_empty(control);
    story_.tell(StepKind::observation, control.world().elapsed(),
                sentence("The ledger has {0}. {1} has lost its copy, and asks only {2} for a "
                         "new one. {2} changes the last payment of block {3}",
                         counted(archive.blocks()[true_tip_].height.value, "block"),
                         named(newcomer_->self()), named(settings_.attacker),
                         archive.blocks()[buried_->block].height.value));
    woken(control, 0);
}

void Tamper::woken(AttackControl& control, std::uint64_t tag) {
    if (tag == versions_.size()) return tell_truth(control);
    offer(control, versions_.at(static_cast<std::size_t>(tag)));
    control.wake(tag + 1, pace_);
}

void Tamper::offer(AttackControl& control, const AlteredBlock& version) {
    story_.tell(StepKind::move, control.world().elapsed(),
                sentence("{} {}", named(settings_.attacker), version.what));
    lie_ = lie_of(control.archive(), true_tip_, buried_->block, version.block);
    newcomer_->reconnect_to_attacker(control);
}

void Tamper::tell_truth(AttackControl& control) {
    lie_.reset();
    done_ = true;
    story_.tell(StepKind::observation, control.world().elapsed(),
                sentence("{} asks the others too, and {} stops lying", named(newcomer_->self()),
                         named(settings_.attacker)));
    newcomer_->reconnect_to_all(control);
}

void Tamper::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (!newcomer_ || !newcomer_->has_restarted() || who != newcomer_->self() || caught_up_at_)
        return;
    const Duration at = control.world().elapsed();
    const Archive& archive = control.world().archive();
    const BlockTree& blocks = archive.blocks();
    if (const auto text = refusal_in(notice, who, settings_.attacker))
        story_.tell(StepKind::refusal, at, *text);
    if (const auto* moved = std::get_if<TipMoved>(&notice))
        newcomer_moved(at, blocks, moved->change.to);
}

void Tamper::newcomer_moved(Duration at, const BlockTree& blocks, BlockIndex tip) {
    if (blocks.is_ancestor(true_tip_, tip)) {
        caught_up_at_ = at;
        story_.tell(StepKind::observation, at,
                    sentence("{} has the true ledger, with {}", named(newcomer_->self()),
                             counted(blocks[tip].height.value, "block")));
    } else if (lie_ && lie_->block == tip) {
        story_.tell(StepKind::observation, at,
                    sentence("{} accepts block {}, which breaks no rule by itself. But the "
                             "next block points to the old hash, so this chain ends here",
                             named(newcomer_->self()), blocks[tip].height.value));
    }
}

AttackOutcome Tamper::outcome(const World& world) const {
    AttackOutcome outcome{.name = "tamper",
                          .succeeded = false,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {}};
    if (!buried_) {
        outcome.detail =
            newcomer_ ? "No payment was ever old enough."
                      : sentence("{} has no peer to send a ledger to.", named(settings_.attacker));
        return outcome;
    }
    const BlockTree& blocks = world.archive().blocks();
    const Participant* newcomer = world.participant(newcomer_->self());
    outcome.succeeded =
        newcomer == nullptr || !blocks.is_ancestor(buried_->block, newcomer->chain().tip());
    const Sentence deceived = named(newcomer_->self());
    const Sentence ending = caught_up_at_ ? sentence(
                                                "{} took the true ledger at {}, since it has more "
                                                "work, and nobody lost anything.",
                                                deceived, seconds_text(*caught_up_at_))
                                          : sentence("{} never got the true ledger.", deceived);
    outcome.detail = sentence(
        "{} changed block {} in {} ways, and hid one more trace each time. One trace always stays: "
        "hashes and signatures tie a payment to its block, and a block to the next. {}",
        named(settings_.attacker), blocks[buried_->block].height.value, versions_.size(), ending);
    return outcome;
}

}  // namespace bezant::sim
