// SPDX-License-Identifier: Apache-2.0
// How events reach participants.
#include <utility>

#include "core/participant/messages/message_codec.hpp"
#include "sim/engine/engine.hpp"
#include "sim/engine/event_effects.hpp"

namespace bezant::sim {

void Engine::step() {
    const auto popped = timeline_.next();
    const ParticipantId who = popped.order.destination();
    if (!popped.has_payload()) {
        if (is_running(who) && popped.order.sequence() > machines_[who].sequence_at_start)
            arrive(popped);
        return;
    }
    visit_inline(
        [&]<class Content>(const Content& content) {
            if constexpr (ForActor<Content>) {
                if (!is_running(who) || !reaches(who, content)) return release(popped);
                arrive(popped);
            } else {
                react(who, content);
                release(popped);
            }
        },
        timeline_.content(popped.slot));
}

void Engine::release(const Timeline::Queue::Popped& popped) {
    if (!popped.has_payload()) return;
    const EventContent& content = timeline_.content(popped.slot);
    if (popped.order.kind() == EventKind::order)
        listener_.order_ended(std::get<PaymentOrdered>(*participant_event(content)).order.order);
    awaited_.remove(content);
    timeline_.release(popped.slot);
}

void Engine::react(ParticipantId who, const DiskSynced& synced) {
    if (synced.incarnation == machines_[who].incarnation)
        machines_[who].storage->disk.sync_first(synced.blocks);
}

void Engine::react(ParticipantId who, const DialArrival& dial) {
    if (is_running(who) && dial.incarnation == machines_[who].incarnation)
        finish_dial(who, dial.address);
}

void Engine::react(ParticipantId who, const WorkDone& done) {
    if (done.incarnation == machines_[who].incarnation) take_from_inbox(who);
}

void Engine::react(ParticipantId who, const SearchSlice& slice) {
    mining_->slice(who, slice.search);
}

void Engine::react(ParticipantId /*world*/, const LinkRetry& retry) {
    obstacles_.end_rest(retry.link);
    connect_if_possible(retry.link);
}

void Engine::react(ParticipantId /*world*/, const WorldEvent& event) { listener_.happened(event); }

bool Engine::reaches(ParticipantId /*who*/, const UserRequest& /*request*/) const { return true; }

bool Engine::reaches(ParticipantId who, const LocalEvent& local) const {
    return local.incarnation == machines_[who].incarnation;
}

bool Engine::reaches(ParticipantId who, const ConnectionChange& change) {
    if (change.incarnation != machines_[who].incarnation) return false;
    if (!change.closes_end) return true;
    const Connections::End end{.who = who, .peer = std::get<PeerDisconnected>(change.event).peer};
    if (!connections_.is_open(end)) return false;
    const Connections::EdgeIndex edge = connections_.edge(end);
    connections_.close_end(end);
    connect_if_possible(edge);
    remove_idle_links(connections_.ends_of(edge));
    return true;
}

bool Engine::reaches(ParticipantId who, const Delivery& delivery) const {
    return connections_.is_open(
        {.who = who, .peer = std::get<MessageArrived>(delivery.event).peer});
}

bool Engine::reaches(ParticipantId who, const MiningSuccess& success) {
    return mining_->claim(who, success.search);
}

bool Engine::reaches(ParticipantId /*who*/, const Poke& /*poke*/) const { return true; }

/// Gives the event to the participant, or puts it into the inbox while the participant is busy.
inline void Engine::arrive(const Timeline::Queue::Popped& popped) {
    const ParticipantId who = popped.order.destination();
    Machine& machine = machines_[who];
    if (!machine.has_waiting_events && timeline_.now() >= machine.busy_until) return handle(popped);
    if (!std::exchange(machine.has_waiting_events, true)) wait_until_idle(who);
    machine.storage->inbox.push(popped);
}

inline void Engine::handle(const Timeline::Queue::Popped& popped) {
    if (!popped.has_payload()) return give(popped.order, TimerFired{popped.hint.timer()});
    EventContent& content = timeline_.content(popped.slot);
    if (auto* delivery = std::get_if<Delivery>(&content)) {
        deliver(popped.order, *delivery);
    } else if (const auto* poke = std::get_if<Poke>(&content)) {
        give(popped.order, *poke);
    } else if (!std::holds_alternative<MiningSuccess>(content) ||
               !machines_[popped.order.destination()].is_miner_stopped) {
        give(popped.order, *participant_event(content));
    }
    release(popped);
}

inline void Engine::deliver(const EventOrder& order, Delivery& delivery) {
    const ParticipantId who = order.destination();
    // The connection may have ended while the message waited.
    if (!reaches(who, delivery)) return;
    Message& message = std::get<MessageArrived>(delivery.event).message;
    if (scenario_.encode_messages)
        message = decode_message(encode_message(message, archive_), archive_);
    listener_.arriving(order.source(), who, message, delivery.bytes);
    give(order, delivery.event);
    listener_.delivered(order.source(), who, message);
}

/// Calls `action` with the actor, the time of its clock, and the target of its effects.
template <class Action>
void Engine::let_act(ParticipantId who, const Action& action) {
    ++events_;
    if (timeline_.now() >= machines_[who].saves_at) [[unlikely]]
        save_when_due(who);
    EventEffects effects{*this, who};
    action(*machines_[who].actor, timeline_.now() + machines_[who].skew, effects);
    effects.finish();
    if (effects.tip_moved()) note_tip(who);
    // A secret tip moves without a notice.
    if (effects.tip_moved() || machines_[who].state == nullptr) retarget(who);
}

void Engine::give(const EventOrder& order, const Event& event) {
    const ParticipantId who = order.destination();
    digest_.add(order, timeline_.now(), event);
    let_act(who,
            [&](Actor& actor, Time now, Effects& effects) { actor.handle(event, now, effects); });
    if (const auto* switched = std::get_if<MiningSwitched>(&event))
        miner_switched(who, switched->on);
    listener_.handled(who);
    if (order.kind() == EventKind::started && std::holds_alternative<Started>(event))
        restore_payments(order);
}

/// Tells the miner the target of its next block, and when it eases by its own clock.
void Engine::retarget(ParticipantId who) {
    const Parameters& rules = archive_.parameters();
    if (rules.schedule == TargetSchedule::fixed || !machines_[who].actor) return;
    const Participant* const miner = machines_[who].actor->miner();
    if (miner == nullptr) return;
    const ParentContext parent = archive_.context_of(miner->chain().tip());
    NextTarget next{.target = next_target(parent, rules),
                    .step = seconds(rules.block_interval_seconds)};
    if (rules.schedule == TargetSchedule::realtime)
        next.eases_at = from_unix_seconds(parent.time + overdue_gap(rules)) - machines_[who].skew;
    mining_->retarget(who, next);
}

void Engine::set_skew(ParticipantId who, Duration skew) {
    machines_[who].skew = skew;
    retarget(who);
}

/// With real proof of work, the participant's effects say when it mines.
void Engine::miner_switched(ParticipantId who, bool on) {
    if (archive_.parameters().is_signed()) return;
    if (on) machines_[who].is_miner_stopped = false;
    mining_->switched(who, on);
    if (archive_.parameters().proof_of_work == ProofOfWork::searched) return;
    if (on) return listener_.mining_started(who, nullptr, timeline_.now());
    listener_.mining_stopped(who);
}

void Engine::give(const EventOrder& order, const Poke& poke) {
    const ParticipantId who = order.destination();
    digest_.add(order, timeline_.now());
    let_act(who,
            [&](Actor& actor, Time now, Effects& effects) { actor.poked(poke.tag, now, effects); });
    listener_.handled(who);
}

void Engine::take_from_inbox(ParticipantId who) {
    Machine& machine = machines_[who];
    Inbox& inbox = machine.storage->inbox;
    while (!inbox.empty() && timeline_.now() >= machine.busy_until) handle(inbox.pop());
    machine.has_waiting_events = !inbox.empty();
    if (machine.has_waiting_events) wait_until_idle(who);
}

void Engine::wait_until_idle(ParticipantId who) {
    schedule<WorkDone>(machines_[who].busy_until, EventKind::work_done, who, who,
                       machines_[who].incarnation);
}

void Engine::note_tip(ParticipantId who) {
    const Participant* participant = machines_[who].actor->participant();
    if (participant == nullptr || !machines_[who].actor->is_honest()) return;
    agreement_.set(who, participant->chain().tip());
}

}  // namespace bezant::sim
