// SPDX-License-Identifier: Apache-2.0
#include "class/phone/face.hpp"

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_codec.hpp"

namespace bezant::web {

namespace {

/// A neighbour that has locked its screen holds a request up for this long at most.
constexpr Duration answer_wait = seconds(8);
/// A neighbour gets a megabyte at once, and then 100 kB a second, however much it asks for.
constexpr std::int64_t served_max = 1'000'000;
constexpr Duration time_per_served_byte = microseconds(10);
constexpr std::int64_t item_overhead = 50;

}  // namespace

Face::Face(Archive& archive, const SigningKey& key, Random random,
           std::span<const BlockIndex> known, Outbox& outbox, Listener listener)
    : archive_(archive),
      outbox_(outbox),
      listener_(std::move(listener)),
      participant_(archive, key, {.request_timeout = answer_wait}, random, known),
      now_(from_unix_seconds(archive.parameters().genesis.header.time)) {
    handle(Started{});
}

std::vector<Seat> Face::neighbours() const {
    std::vector<Seat> seats;
    for (const auto& [peer, cable] : cables_) seats.push_back(cable.other);
    std::ranges::sort(seats);
    return seats;
}

void Face::advance(Time now) {
    now_ = now;
    while (!timers_.empty() && timers_.begin()->first <= now)
        handle(TimerFired{.timer = timers_.extract(timers_.begin()).mapped()});
}

void Face::handle(const Event& event) {
    participant_.handle(event, now_, *this);
    for (const CableId cable : std::exchange(overrun_, {})) {
        outbox_.add({{"kind", "drop"}, {"cable", cable}});
        unplug(cable);
    }
}

void Face::plug(CableId cable, Seat other, bool is_outbound) {
    unplug(cable);
    if (cables_.size() >= seats_max) return;
    const PeerId peer{next_peer_.value++};
    cables_[peer] = {.id = cable, .other = other};
    handle(PeerConnected{.peer = peer, .outbound = is_outbound});
}

std::map<PeerId, Face::Cable>::iterator Face::find_cable(CableId cable) {
    return std::ranges::find(cables_, cable, [](const auto& each) { return each.second.id; });
}

void Face::unplug(CableId cable) {
    const auto found = find_cable(cable);
    if (found != cables_.end()) handle(PeerDisconnected{.peer = cables_.extract(found).key()});
}

void Face::unplug_all() {
    while (!cables_.empty()) unplug(cables_.begin()->second.id);
}

void Face::receive(CableId cable, ByteView bytes) {
    const auto found = find_cable(cable);
    if (found == cables_.end()) return;
    const PeerId peer = found->first;
    const Arrival arrival{.cable = cable, .from = found->second.other, .bytes = bytes};
    Message message = decode_message(bytes, archive_);
    arrival_ = &arrival;
    handle(MessageArrived{.peer = peer, .message = std::move(message)});
    arrival_ = nullptr;
}

void Face::send_bytes(CableId cable, ByteView bytes) {
    outbox_.add({{"kind", "bytes"}, {"cable", cable}, {"hex", to_hex(bytes)}});
}

void Face::send(PeerId peer, Message message) {
    const auto cable = cables_.find(peer);
    if (cable == cables_.end() || overrun_.contains(cable->second.id)) return;
    const Bytes bytes = encode_message(message, archive_);
    Budget& budget =
        served_.try_emplace(cable->second.other, served_max, time_per_served_byte).first->second;
    if (budget.spend(now_ - Time{}, static_cast<std::int64_t>(bytes.size()) + item_overhead))
        return send_bytes(cable->second.id, bytes);
    overrun_.insert(cable->second.id);
}

void Face::disconnect(PeerId peer, Misconduct /*why*/) {
    if (const auto cable = cables_.extract(peer))
        outbox_.add({{"kind", "drop"}, {"cable", cable.mapped().id}});
}

void Face::store(BlockIndex block) {
    if (listener_.stored) listener_.stored(block);
}

void Face::notice(const Notice& notice) {
    if (listener_.noticed) listener_.noticed(notice);
}

}  // namespace bezant::web
