// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/event_effects.hpp"

#include <utility>

#include "core/participant/messages/message_codec.hpp"
#include "core/rules/header_rules.hpp"

namespace bezant::sim {
namespace {

/// Makes the content of an earlier event a Delivery. Nearly always it is one already.
Delivery& as_delivery(EventContent& content) {
    auto* delivery = std::get_if<Delivery>(&content);
    return delivery != nullptr ? *delivery : content.emplace<Delivery>(MessageArrived{});
}

}  // namespace

void Engine::EventEffects::send(PeerId peer, Message message) {
    const Connections::End from{.who = who_, .peer = peer};
    if (!engine_.connections_.is_open(from)) return;
    const std::size_t bytes = encoded_size(message, engine_.archive_);
    const auto arrival = engine_.connections_.send(from, moment_, bytes);
    engine_.listener_.sent(who_, arrival.end.who, message, moment_, arrival.at);
    const bool is_awaited = engine_.is_relevant(who_, arrival.end.who, message);
    const PeerId sender = arrival.end.peer;
    const auto hint =
        visit_inline([&](const auto& each) { return EventHint{sender, each}; }, message);
    Delivery& delivery = as_delivery(
        engine_.timeline_.schedule(arrival.at, EventKind::message, arrival.end.who, who_, hint));
    auto& arrived = std::get<MessageArrived>(delivery.event);
    arrived.peer = sender;
    arrived.message = std::move(message);
    delivery.bytes = static_cast<std::uint32_t>(bytes);
    delivery.is_awaited = is_awaited;
    engine_.awaited_.add(delivery);
}

void Engine::EventEffects::disconnect(PeerId peer, Misconduct why) {
    const Connections::End end{.who = who_, .peer = peer};
    if (engine_.connections_.is_open(end)) engine_.drop_peer(end, why, moment_);
}

// `at` is a time of the participant's own clock.
void Engine::EventEffects::set_timer(Timer timer, Time at) {
    engine_.timeline_.schedule_timer(at - machine().skew, who_, timer);
}

// One sync makes safe what is stored in one event, and messages sent after it wait for it.
void Engine::EventEffects::store(BlockIndex block) {
    const auto appended = machine().storage->disk.append(block);
    CHECK(appended, "simulated disks have room");
    if (!std::exchange(stored_, true)) wait_for_disk();
}

void Engine::EventEffects::keep(const SigningInput& file) {
    using enum SigningInput::Kind;
    CHECK(file.kind == record || file.kind == notes ||
              (file.kind == conflict && engine_.scenario_.attack.kind != AttackKind::none),
          "honest signers have no conflict");
    engine_.has_conflict_ = engine_.has_conflict_ || file.kind == conflict;
    MachineStorage& storage = *machine().storage;
    storage.disk.sync_first(storage.disk.appended());
    storage.signing_files[file.kind] = file.bytes;
    wait_for_disk();
}

void Engine::EventEffects::wait_for_disk() {
    const CostSettings& cost = engine_.scenario_.cost;
    moment_ = moment_ + Duration{engine_.disk_random_.between(cost.disk_sync_min.microseconds,
                                                              cost.disk_sync_max.microseconds)};
}

void Engine::EventEffects::mine(const MiningJob& job) {
    engine_.mining_->work_on(who_, job, moment_);
    engine_.listener_.mining_started(who_, &job.header, moment_);
}

void Engine::EventEffects::stop_mining() {
    engine_.mining_->stop(who_);
    engine_.listener_.mining_stopped(who_);
}

void Engine::EventEffects::charge(Verification work) {
    constexpr std::int64_t bytes_per_kilobyte = 1'000;
    const CostSettings& cost = engine_.scenario_.cost;
    const Duration reading{cost.per_kilobyte.microseconds * work.bytes / bytes_per_kilobyte};
    moment_ = moment_ + cost.per_signature * work.signatures + reading;
}

void Engine::EventEffects::notice(const Notice& notice) {
    if (std::holds_alternative<TipMoved>(notice)) tip_moved_ = true;
    if (const auto* const accepted =
            engine_.is_restoring_ ? std::get_if<PaymentAccepted>(&notice) : nullptr)
        return engine_.listener_.noticed(who_, PaymentAccepted{own_disk, accepted->payment},
                                         moment_);
    engine_.listener_.noticed(who_, notice, moment_);
}

void Engine::EventEffects::voted(const CastVote& vote) { engine_.listener_.voted(who_, vote); }

void Engine::EventEffects::dial(const NetworkAddress& address) {
    CHECK(engine_.has_discovery(), "participants dial others only with discovery");
    engine_.dial(who_, address, moment_);
}

void Engine::EventEffects::schedule_sync() {
    engine_.schedule<DiskSynced>(moment_, EventKind::disk_synced, who_, who_, machine().incarnation,
                                 static_cast<std::uint32_t>(machine().storage->disk.appended()));
}

}  // namespace bezant::sim
