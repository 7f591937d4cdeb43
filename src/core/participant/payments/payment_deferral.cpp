// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_deferral.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_blame.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// A peer that sent many useful payments may be behind by as many: at thousands a second, that is a
/// moment.
std::uint64_t queue_length_max(const Peer& peer) {
    return std::min<std::uint64_t>(waiting_payments_of_stranger_max + peer.useful_payments,
                                   waiting_payments_per_peer_max);
}

}  // namespace

std::size_t room_for_announcements(const Peer& peer) {
    return static_cast<std::size_t>(queue_length_max(peer)) - peer.payments_waiting.size();
}

void widen_window(const Turn& turn, Peer& peer) {
    if (peer.announcements_heard + queue_length_max(peer) / 2 < peer.our_window) return;
    const std::uint64_t limit = peer.announcements_heard + room_for_announcements(peer);
    if (limit < peer.our_window + inventory_per_message_max) return;
    peer.our_window = limit;
    turn.send(peer, InventoryWindow{.limit = limit});
}

Retry retry_after(const Refusal& refusal) {
    if (std::holds_alternative<TooLongChain>(refusal)) return Retry::after_block;
    if (std::holds_alternative<Conflict>(refusal)) return Retry::after_removal;
    const auto* const invalid = std::get_if<Invalid>(&refusal);
    if (invalid == nullptr || is_sender_to_blame(refusal)) return Retry::never;
    return invalid->rejection.reason == Reason::coin_already_spent ? Retry::after_removal
                                                                   : Retry::after_block;
}

void defer(const Turn& turn, Peer& peer, std::vector<TransactionIndex> payments, Retry retry) {
    if (payments.empty() || retry == Retry::never) return;
    peer.retry = std::max(peer.retry, retry);
    if (retry == Retry::when_idle) turn.self.retries_when_idle = true;
    turn.send(peer, InventoryWindow{.limit = peer.our_window, .deferred = std::move(payments)});
}

void defer(const Turn& turn, std::span<const PeerId> announcers, TransactionIndex payment,
           Retry retry) {
    for (const PeerId id : announcers)
        if (Peer* const peer = turn.self.peers.find(id)) defer(turn, *peer, {payment}, retry);
}

void defer_until_room(const Turn& turn, Peer& peer, std::vector<TransactionIndex> payments) {
    if (!payments.empty()) peer.retried_at.reset();
    defer(turn, peer, std::move(payments), Retry::when_idle);
}

void ask_again(const Turn& turn, Retry occasion) {
    ParticipantState& self = turn.self;
    self.retries_when_idle = false;
    for (Peer& peer : self.peers.greeted()) {
        if (peer.retry < occasion) continue;
        // While the pool gains no payment, the same orphans would only be dropped again.
        if (occasion == Retry::when_idle && peer.retried_at == self.relay.end()) {
            self.retries_when_idle = true;
            continue;
        }
        peer.retry = Retry::never;
        peer.retried_at = self.relay.end();
        turn.send(peer, InventoryWindow{.limit = peer.our_window,
                                        .again = InventoryWindow::Again::deferred});
    }
}

void ask_for_all(const Turn& turn, const Peer& peer) {
    turn.send(peer,
              InventoryWindow{.limit = peer.our_window, .again = InventoryWindow::Again::all});
}

}  // namespace bezant
