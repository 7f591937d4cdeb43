// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_fetch.hpp"

#include <algorithm>
#include <vector>

#include "core/base/check.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// The first version of the protocol counts orphans that the pool has dropped, too. Records of
/// released programs depend on that.
bool waits_as_orphan(const ParticipantState& self, TransactionIndex payment) {
    return self.orphans.contains(payment) &&
           (self.options.version < growing_protocol_version || self.pool.is_orphan(payment));
}

/// Whether the payment may be worth fetching. The coins of a confirmed payment are on the chain.
bool is_news(const ParticipantState& self, TransactionIndex payment) {
    if (self.refused.contains(payment) || waits_as_orphan(self, payment)) return false;
    const TransactionFact& fact = self.archive.transactions()[payment];
    return fact.creates.empty() ||
           self.chain.coin(fact.creates.front()).state == CoinState::unknown;
}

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

/// Whether one more payment can be assigned to the peer. A peer that sent many useful ones may be
/// behind by as many: at thousands a second, that is a moment.
bool has_room(const Peer& peer) {
    const std::uint64_t most = waiting_payments_of_stranger_max + peer.useful_payments;
    return peer.payments_waiting.size() <
           std::min<std::uint64_t>(most, waiting_payments_per_peer_max);
}

/// Returns how many payments may be requested from the peer at once.
std::size_t in_flight_max(const ParticipantState& self, const Peer& peer) {
    return std::min({self.options.payments_in_flight_per_peer_max, inventory_per_message_max,
                     payment_bytes_in_flight_max / peer.payment_bytes_expected + 1});
}

/// Assigns the payment to the next peer that announced it and has room.
void assign_to_next(Turn& turn, PeerId failed, TransactionIndex payment) {
    ParticipantState& self = turn.self;
    auto next = self.payment_requests.reassign(payment, failed);
    while (next) {
        Peer* peer = self.peers.find(*next);
        if (peer != nullptr && !peer->dropped && has_room(*peer)) {
            peer->payments_waiting.push_back(payment);
            return;
        }
        next = self.payment_requests.reassign(payment, *next);
    }
}

void ask_all_waiting(Turn& turn) {
    for (Peer& peer : turn.self.peers.greeted()) ask_waiting_payments(turn, peer);
}

}  // namespace

void process_announcement(Turn& turn, Peer& peer, std::span<const TransactionIndex> payments) {
    ParticipantState& self = turn.self;
    load_newest_blocks(self);
    const std::size_t waiting = peer.payments_waiting.size();
    for (const TransactionIndex payment : payments) {
        if (self.relay.mark_known(payment, peer.slot) || !is_news(self, payment)) continue;
        if (!has_room(peer)) break;
        if (self.payment_requests.announced(payment, peer.id))
            peer.payments_waiting.push_back(payment);
    }
    if (peer.payments_waiting.size() == waiting) charge_useless_message(turn, peer);
    ask_waiting_payments(turn, peer);
}

void ask_waiting_payments(Turn& turn, Peer& peer) {
    const ParticipantState& self = turn.self;
    if (peer.payments_waiting.empty() || peer.stalled()) return;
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
