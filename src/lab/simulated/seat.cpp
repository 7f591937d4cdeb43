// SPDX-License-Identifier: Apache-2.0
#include "lab/simulated/seat.hpp"

#include <algorithm>

#include "core/participant/forwarding_effects.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/workload/keys.hpp"
#include "sim/world.hpp"

namespace bezant::lab {

namespace {

/// A copy gets a few hundred events in a run.
constexpr std::size_t steps_max = 20'000;

/// Corrects the notices of a mirror, which takes all that is submitted for its own user's.
class MirrorEffects final : public ForwardingEffects {
public:
    MirrorEffects(Effects& target, std::optional<PeerId> from, bool has_mined)
        : ForwardingEffects(target), from_(from), has_mined_(has_mined) {}

    void notice(const Notice& notice) override {
        if (const auto* accepted = std::get_if<PaymentAccepted>(&notice))
            return target().notice(PaymentAccepted{from_, accepted->payment});
        if (const auto* refused = std::get_if<PaymentRefused>(&notice))
            return target().notice(PaymentRefused{from_, refused->payment, refused->refusal});
        if (has_mined_ || !std::holds_alternative<BlockMined>(notice)) target().notice(notice);
    }

private:
    std::optional<PeerId> from_;
    bool has_mined_;
};

std::string name_of_participant(const sim::World& world, sim::ParticipantId who) {
    return sim::labels_of(static_cast<std::uint32_t>(world.size()), {})[who];
}

}  // namespace

StudentSeat::StudentSeat(const sim::Seat& seat, sim::AttackControl& control, Sitting& sitting)
    : id_(seat.id),
      archive_(seat.archive),
      control_(control),
      sitting_(sitting),
      stored_(seat.stored.begin(), seat.stored.end()),
      mirror_(seat.archive, seat.signer(), seat.options, seat.random, seat.stored),
      interpreter_(seat.archive, seat.id) {}

void StudentSeat::handle(const Event& event, Time now, Effects& effects) {
    Turn turn{.now = now, .effects = effects};
    if (std::holds_alternative<Started>(event) || std::holds_alternative<TimerFired>(event))
        mirror_.handle(event, now, effects);
    if (std::holds_alternative<Started>(event)) return start(turn);
    if (!examiner_) return;

    if (const auto* connection = std::get_if<PeerConnected>(&event)) {
        connect(connection->peer, turn);
    } else if (const auto* lost = std::get_if<PeerDisconnected>(&event)) {
        interpreter_.disconnected(lost->peer);
    } else if (const auto* arrived = std::get_if<MessageArrived>(&event)) {
        turn.from = arrived->peer;
        for (const NodeEvent& each : interpreter_.receive(arrived->peer, arrived->message, effects))
            tell(each, turn);
    } else if (const auto* ordered = std::get_if<PaymentOrdered>(&event)) {
        pay(ordered->order, turn);
    } else if (const auto* handed = std::get_if<PaymentSubmitted>(&event)) {
        tell(PaymentArrives{std::nullopt, archive_.transactions()[handed->payment].transaction},
             turn);
    } else if (const auto* switched = std::get_if<MiningSwitched>(&event)) {
        if (std::exchange(is_mining_, switched->on) != switched->on) mine(turn);
    } else if (const auto* found = std::get_if<NonceFound>(&event)) {
        turn.has_mined = true;
        if (mined_ && found->job == job_) tell(BlockArrives{std::nullopt, *mined_}, turn);
    }
}

Setting StudentSeat::setting() const {
    const sim::World& world = control_.world();
    Setting setting{.stage = sitting_.stage,
                    .parameters = archive_.parameters(),
                    .private_key = sim::Keys{world.scenario().seed}.seed_of_participant(id_),
                    .names = {},
                    .is_pictured = true};
    for (sim::ParticipantId who = 0; who < world.size(); ++who)
        setting.names[public_key_hash(control_.key_of(who).public_key())] =
            name_of_participant(world, who);
    return setting;
}

void StudentSeat::start(const Turn& turn) {
    auto launched = sitting_.launcher(name_of_participant(control_.world(), id_));
    if (!launched) {
        sitting_.error = launched.error();
        return;
    }
    program_ = *std::move(launched);
    examiner_.emplace(setting(), *program_);
    if (const auto started = examiner_->start(); !started) return fail(started.error());
    // A participant that restarts has the blocks on its disk.
    for (const BlockIndex block : stored_)
        tell(BlockArrives{std::nullopt, archive_.assemble(block)}, turn);
}

void StudentSeat::connect(PeerId peer, const Turn& turn) {
    const sim::World& world = control_.world();
    if (const auto other = world.participant_behind(id_, peer))
        interpreter_.connected(peer, name_of_participant(world, *other), turn.effects);
}

std::optional<Answer> StudentSeat::tell(const NodeEvent& event, const Turn& turn) {
    if (!examiner_) return std::nullopt;
    if (examiner_->history().steps.size() == steps_max) {
        fail({.name = "endless_gossip",
              .what = "Your node has got " + std::to_string(steps_max) +
                      " events, and they do not end.",
              .rule = "Send only what the table of stage 6 asks for.",
              .is_slow = true});
        return std::nullopt;
    }
    const Examiner::Valid* tip = &examiner_->tip();
    auto answer = examiner_->play(
        {.event = event, .time = static_cast<std::uint32_t>(unix_seconds(turn.now))});
    if (!answer) {
        fail(answer.error());
        return std::nullopt;
    }
    mirror(event, turn);
    for (const Send& message : answer->sends) interpreter_.send(message, turn.effects);
    if (is_mining_ && tip != &examiner_->tip()) mine(turn);
    return *std::move(answer);
}

void StudentSeat::mirror(const NodeEvent& event, const Turn& turn) {
    MirrorEffects effects{turn.effects, turn.from, turn.has_mined};
    if (const auto* paid = std::get_if<PaymentArrives>(&event))
        mirror_.handle(PaymentSubmitted{archive_.add_transaction(paid->payment)}, turn.now,
                       effects);
    // Of equal chains the mirror keeps the first, which must be the one that the node has chosen.
    std::vector<const Examiner::Valid*> added = examiner_->added();
    std::ranges::stable_partition(added, [this](const Examiner::Valid* block) {
        return examiner_->blocks().is_on_chain(*block, examiner_->tip());
    });
    for (const Examiner::Valid* block : added)
        mirror_.handle(BlockSubmitted{Boxed<Block>{block->block}}, turn.now, effects);
}

void StudentSeat::pay(const PayOrder& order, const Turn& turn) {
    if (order.amount == Amount{})
        return turn.effects.notice(OrderFailed{order.order, PayError::amount_zero});
    const auto answer = tell(Pay{order.to, order.amount, order.fee}, turn);
    if (!answer) return;
    if (!answer->payment)
        return turn.effects.notice(OrderFailed{order.order, PayError::insufficient_funds});
    if (tell(PaymentArrives{std::nullopt, *answer->payment}, turn))
        turn.effects.notice(OrderPaid{order.order, archive_.add_transaction(*answer->payment)});
}

// The simulator tries the nonces from zero at the participant's hash rate. So it comes to the
// node's nonce, and that tells when the block is found.
void StudentSeat::mine(const Turn& turn) {
    mined_.reset();
    if (!is_mining_) return turn.effects.stop_mining();
    const auto answer = tell(Mine{}, turn);
    if (!answer || !answer->block) return;
    MiningJob job{.job = ++job_, .header = answer->block->header};
    job.header.nonce = 0;
    mined_ = answer->block;
    turn.effects.mine(job);
}

void StudentSeat::fail(const Mistake& mistake) {
    if (examiner_ && !sitting_.failed) {
        sitting_.failed = {.failure = examiner_->failure(mistake), .history = examiner_->history()};
        sitting_.culprit = name_of_participant(control_.world(), id_);
    }
    examiner_.reset();
}

}  // namespace bezant::lab
