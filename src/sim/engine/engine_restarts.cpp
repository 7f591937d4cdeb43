// SPDX-License-Identifier: Apache-2.0
// How participants start and stop.
#include "core/participant/keeping.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "sim/engine/engine.hpp"

namespace bezant::sim {

namespace {

/// Returns the payments that a real wallet would have stored as pending: those that concern it,
/// with their pending ancestors. It learns of a block only once that is synced.
std::vector<TransactionIndex> pending_in_wallet(const Participant& participant,
                                                const SimulatedDisk& disk, const Archive& archive) {
    const auto concerns = [&](TransactionIndex payment) {
        return participant.wallet().is_party_to(archive.transactions()[payment].transaction);
    };
    std::vector<TransactionIndex> pending;
    for (const BlockIndex block : disk.unsynced())
        if (archive.is_loaded(block))
            std::ranges::copy_if(archive.body(block).subspan(1), std::back_inserter(pending),
                                 concerns);
    for (const TransactionIndex payment : participant.mempool().payments())
        if (concerns(payment))
            std::ranges::copy(participant.mempool().ancestors(payment),
                              std::back_inserter(pending));
    return pending;
}

}  // namespace

void Engine::start(ParticipantId who) {
    Machine& machine = machines_[who];
    CHECK(!machine.actor, "a participant that starts was not running");
    ++machine.incarnation;
    machine.sequence_at_start = timeline_.sequence_of(who);
    machine.busy_until = timeline_.now();
    machine.saves_at = timeline_.now() + saving_interval;
    seat_actor(who);
    schedule<LocalEvent>(timeline_.now(), EventKind::started, who, who, Started{},
                         machine.incarnation);
    if (archive_.parameters().is_signed()) give_signing_files(who);
    if (mining_on_) {
        schedule<UserRequest>(timeline_.now(), EventKind::mining_switch, who, who,
                              MiningSwitched{true});
    }
    if (has_discovery() && machine.storage->disk.peers().empty()) introduce_by_graph(who);
    for (const Connections::EdgeIndex edge : connections_.links_of(who)) connect_if_possible(edge);
}

/// Gives a participant that starts what it has kept of a signed network, and a signer its record.
void Engine::give_signing_files(ParticipantId who) {
    using enum SigningInput::Kind;
    const Machine& machine = machines_[who];
    auto& files = machine.storage->signing_files;
    const auto give = [&](SigningInput input) {
        schedule<LocalEvent>(timeline_.now(), EventKind::started, who, who, std::move(input),
                             machine.incarnation);
    };
    const bool is_signer = who < scenario_.network.signers;
    // Before its first start a key has signed nothing, which only a simulation can know.
    const bool may_have_signed = is_signer && machine.incarnation > 1;
    if (may_have_signed) give(SigningInput::awaiting(AwaitedPeer::known));
    if (files.contains(conflict)) give({conflict, files[conflict]});
    if (may_have_signed) give({notes, files[notes]});
    if (!is_signer) return;
    files.try_emplace(record, file_with(VoteRecord{archive_.parameters().signers[who]}));
    give({record, files[record]});
}

/// Has an actor made for this machine, with what the disk has kept.
void Engine::seat_actor(ParticipantId who) {
    Machine& machine = machines_[who];
    const auto stored = machine.storage->disk.load();
    CHECK(stored, "simulated disks can be read");
    ParticipantOptions options = scenario_.participant;
    options.mines = false;  // Events switch mining on and off.
    const Random random = random_.stream("participant", who).stream("life", machine.incarnation);
    Seat seat{.id = who,
              .archive = archive_,
              .key = keys_.of_participant(who),
              .options = options,
              .random = random,
              .stored = *stored};
    if (has_discovery()) prepare_discovery(who, seat);
    machine.actor = listener_.make_actor(std::move(seat));
    // Other actors may replace their participant at any time.
    if (const auto* honest = dynamic_cast<const HonestActor*>(machine.actor.get()))
        machine.state = honest->participant()->state_to_prefetch();
    note_tip(who);
    retarget(who);
    listener_.started(who, *stored);
}

/// Submits the payments that a participant has kept, before it has a peer.
void Engine::restore_payments(const EventOrder& order) {
    const ParticipantId who = order.destination();
    MachineStorage& storage = *machines_[who].storage;
    std::vector<TransactionIndex> kept = storage.saved_pool;
    std::ranges::copy(std::exchange(storage.wallet_payments, {}), std::back_inserter(kept));
    // Pruning forgets only payments that are confirmed, or that no running participant has.
    std::erase_if(kept,
                  [&](TransactionIndex each) { return !archive_.transactions().is_known(each); });
    if (!is_honest(who)) return;
    is_restoring_ = true;
    for (const TransactionIndex payment : parents_first(kept, archive_))
        if (is_restorable(*participant(who), payment)) give(order, PaymentSubmitted{payment});
    is_restoring_ = false;
}

/// A participant changes only by its events, so the saving can wait until the next one.
void Engine::save_when_due(ParticipantId who) {
    Time& due = machines_[who].saves_at;
    if (timeline_.now() < due) return;
    due = due + saving_interval *
                    ((timeline_.now() - due).microseconds / saving_interval.microseconds + 1);
    save(who);
}

void Engine::save(ParticipantId who) {
    const Participant* const running = participant(who);
    if (running == nullptr) return;
    machines_[who].storage->saved_pool = running->mempool().payments();
    save_addresses(who, *running);
}

void Engine::save_addresses(ParticipantId who, const Participant& participant) {
    // Without a book, it is told of its first peers again, as a node reads its network file again.
    if (has_discovery() && participant.addresses().size() > 0)
        machines_[who].storage->disk.store_peers(
            encode_address_book(participant.addresses(), participant.anchors()));
}

void Engine::crash(ParticipantId who) {
    Machine& machine = machines_[who];
    CHECK(machine.actor, "a participant that crashes was running");
    save_when_due(who);
    if (const Participant* const running = participant(who)) {
        std::ranges::copy(pending_in_wallet(*running, machine.storage->disk, archive_),
                          std::back_inserter(machine.storage->wallet_payments));
        if (is_saved_as_it_grows(running->addresses())) save_addresses(who, *running);
    }
    machine.state = nullptr;
    machine.actor.reset();
    machine.storage->disk.crash();
    mining_->stop(who);
    agreement_.set(who, std::nullopt);
    drop_inbox(who);
    connections_.forget_uploads(who);
    const auto links = connections_.links_of(who);
    for (const Connections::EdgeIndex edge : std::vector(links.begin(), links.end())) {
        disconnect(edge);
        // A participant does not remember over a restart whom it refused.
        obstacles_.forget_refusal(edge, connections_.ends_of(edge).low == who ? 0 : 1);
    }
    ++links_lost_;
    listener_.stopped(who);
}

void Engine::leave(ParticipantId who) {
    SimulatedDisk& disk = machines_[who].storage->disk;
    disk.sync_first(disk.appended());
    // One that leaves in the moment of its start has not read its saved mempool yet.
    if (machines_[who].saves_at - saving_interval < timeline_.now()) save(who);
    crash(who);
}

void Engine::drop_inbox(ParticipantId who) {
    Inbox& inbox = machines_[who].storage->inbox;
    while (!inbox.empty()) release(inbox.pop());
    machines_[who].has_waiting_events = false;
}

}  // namespace bezant::sim
