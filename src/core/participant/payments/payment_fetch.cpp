// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_fetch.hpp"

#include <algorithm>
#include <vector>

#include "core/base/check.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_deferral.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Reads the newest blocks, which a start leaves in the storage. A peer that is a little behind
/// announces their payments, and these must not look new.
void load_newest_blocks(ParticipantState& self) {
    if (!self.archive.has_storage()) return;
    BlockIndex block = self.chain.tip();
    for (std::uint32_t left = blocks_in_memory_min; left > 0 && block != genesis_index; --left) {
        self.archive.load(block);
        block = self.archive.blocks()[block].parent;
    }
}

/// Returns how many payments may be requested from the peer at once.
std::size_t in_flight_max(const ParticipantState& self, const Peer& peer) {
    const std::size_t needed =
        self.is_signed ? self.signed_chain->consensus().payments_to_fetch_max() : SIZE_MAX;
    return std::min({self.options.payments_in_flight_per_peer_max, inventory_per_message_max,
                     needed, payment_bytes_in_flight_max / peer.payment_bytes_expected + 1});
}

/// Assigns the payment to the next peer that announced it and has room.
void assign_to_next(Turn& turn, PeerId failed, TransactionIndex payment) {
    ParticipantState& self = turn.self;
    auto next = self.payment_requests.reassign(payment, failed);
    while (next) {
        Peer* peer = self.peers.find(*next);
        if (peer != nullptr && !peer->dropped) {
            if (room_for_announcements(*peer) > 0) return peer->payments_waiting.push_back(payment);
            defer_until_room(turn, *peer, {payment});
        }
        next = self.payment_requests.reassign(payment, *next);
    }
}

/// Notes an announcement of a new payment. Returns false if there is no room for it.
bool enqueue(ParticipantState& self, Peer& peer, TransactionIndex payment) {
    if (room_for_announcements(peer) == 0) return false;
    if (!self.payment_requests.announced(payment, peer.id))
        return self.payment_requests.wanted(payment);
    peer.payments_waiting.push_back(payment);
    return true;
}

void request_waiting(Turn& turn, Peer& peer) {
    const ParticipantState& self = turn.self;
    const std::size_t open_max = in_flight_max(self, peer);
    std::vector<TransactionIndex> wanted;
    wanted.reserve(std::min(open_max, peer.payments_waiting.size()));
    auto next = peer.payments_waiting.begin();
    for (; next != peer.payments_waiting.end() && peer.payments_asked.size() < open_max; ++next) {
        if (!self.payment_requests.is_assigned(*next, peer.id)) continue;
        peer.payments_asked.add(*next, turn.now);
        wanted.push_back(*next);
    }
    peer.payments_waiting.erase(peer.payments_waiting.begin(), next);
    if (wanted.empty()) return;
    turn.send(peer, GetData{.payments = std::move(wanted), .blocks = {}});
    watch_requests(turn, peer);
}

void ask_all_waiting(Turn& turn) {
    for (Peer& peer : turn.self.peers.greeted()) ask_waiting_payments(turn, peer);
}

}  // namespace

void process_announcement(Turn& turn, Peer& peer, std::span<const TransactionIndex> payments) {
    ParticipantState& self = turn.self;
    load_newest_blocks(self);
    peer.announcements_heard += payments.size();
    const std::size_t waiting = peer.payments_waiting.size();
    std::vector<TransactionIndex> refused;
    std::vector<TransactionIndex> without_room;
    Retry retry = Retry::never;
    for (const TransactionIndex payment : payments) {
        if (self.relay.mark_known(payment, peer.slot) || is_on_chain(self, payment)) continue;
        if (self.refused.contains(payment)) {
            retry = std::max(retry, self.refused.retry_of(payment));
            if (self.refused.retry_of(payment) != Retry::never) refused.push_back(payment);
        } else if (self.orphans.contains(payment) && self.pool.is_orphan(payment)) {
            self.orphans.add_announcer(payment, peer.id);
        } else if (!enqueue(self, peer, payment)) {
            without_room.push_back(payment);
        }
    }
    defer(turn, peer, std::move(refused), retry);
    defer_until_room(turn, peer, std::move(without_room));
    if (peer.payments_waiting.size() == waiting) charge_useless_message(turn, peer);
    ask_waiting_payments(turn, peer);
}

void ask_waiting_payments(Turn& turn, Peer& peer) {
    if (!peer.payments_waiting.empty() && !peer.stalled()) request_waiting(turn, peer);
    widen_window(turn, peer);
    if (turn.self.retries_when_idle && peer.payments_asked.empty() &&
        turn.self.payment_requests.size() + waiting_payments_of_stranger_max <= wanted_payments_max)
        ask_again(turn, Retry::when_idle);
}

bool is_on_chain(const ParticipantState& self, TransactionIndex payment) {
    const TransactionFact& fact = self.archive.transactions()[payment];
    return !fact.creates.empty() &&
           self.chain.coin(fact.creates.front()).state != CoinState::unknown;
}

void update_expected_size(Peer& peer, std::size_t bytes) {
    constexpr std::size_t share = 16;
    const std::size_t expected = peer.payment_bytes_expected;
    peer.payment_bytes_expected =
        bytes >= expected ? bytes : expected - (expected - bytes + share - 1) / share;
}

void reassign_payments(Turn& turn, Peer& peer, std::span<const TransactionIndex> payments) {
    for (const TransactionIndex payment : payments) assign_to_next(turn, peer.id, payment);
    ask_all_waiting(turn);
}

void give_up_payments(Turn& turn, Peer& peer) {
    for (const TransactionIndex payment : peer.payments_asked.give_up())
        assign_to_next(turn, peer.id, payment);
    const auto reassigned =
        std::ranges::remove_if(peer.payments_waiting, [&](TransactionIndex payment) {
            if (!turn.self.payment_requests.has_others(payment)) return false;
            assign_to_next(turn, peer.id, payment);
            return true;
        });
    peer.payments_waiting.erase(reassigned.begin(), reassigned.end());
    ask_all_waiting(turn);
}

void give_up_payments_after(Turn& turn, Duration patience) {
    for (Peer& peer : turn.self.peers.greeted()) {
        const auto& asked = peer.payments_asked;
        if (asked.is_asking() && turn.now - asked.waiting_since() >= patience)
            give_up_payments(turn, peer);
    }
}

void release_payments(Turn& turn, Peer& peer) {
    CHECK(peer.dropped, "a peer is marked as dropped before its payments are reassigned");
    turn.self.payment_requests.forget_peer(peer.id);
    for (const TransactionIndex payment : peer.payments_asked.asked())
        assign_to_next(turn, peer.id, payment);
    for (const TransactionIndex payment : peer.payments_waiting)
        assign_to_next(turn, peer.id, payment);
    ask_all_waiting(turn);
}

}  // namespace bezant
