// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_announcer.hpp"

#include "core/participant/participant_state.hpp"
#include "core/participant/payments/fee_floor.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

void schedule_announcements(Turn& turn) {
    ParticipantState& self = turn.self;
    const Duration mean = self.options.announce_interval;
    for (Peer& peer : self.peers.greeted()) {
        if (peer.announcing || !self.relay.has_more(peer.announced_up_to)) continue;
        if (mean <= Duration{}) {
            announce_payments(turn, peer);
            continue;
        }
        peer.announcing = true;
        turn.wake(TimerKind::announce_payments, peer, self.random.exponential(mean));
    }
}

void announce_payments(Turn& turn, Peer& peer) {
    PaymentRelay& relay = turn.self.relay;
    const auto is_wanted = [&](TransactionIndex payment) {
        return is_above_floor(turn.self, peer, payment);
    };
    peer.announcing = false;
    while (relay.has_more(peer.announced_up_to)) {
        std::vector<TransactionIndex> payments = relay.take_unknown(
            peer.slot, peer.announced_up_to, inventory_per_message_max, is_wanted);
        if (payments.empty()) continue;
        peer.payments_announced += payments.size();
        turn.send(peer, Inventory{.payments = std::move(payments)});
    }
}

void announce_again(Turn& turn, Peer& peer) {
    // A peer that refuses them once more has fetched and verified so much in vain.
    constexpr std::size_t bytes_max = 500'000;
    ParticipantState& self = turn.self;
    if (self.options.version < growing_protocol_version || peer.dropped) return;
    if (peer.repeated_up_to == peer.round_end) {
        peer.repeated_up_to = 0;
        peer.round_end = peer.waiting_up_to;
    }
    peer.waiting_up_to = peer.announced_up_to;
    std::vector<TransactionIndex> payments;
    std::size_t bytes = 0;
    self.relay.visit_until(peer.repeated_up_to, peer.round_end, [&](TransactionIndex payment) {
        if (!is_above_floor(self, peer, payment)) return true;
        self.relay.mark_known(payment, peer.slot);
        payments.push_back(payment);
        bytes += self.archive.transactions()[payment].bytes;
        return payments.size() < inventory_per_message_max && bytes < bytes_max;
    });
    if (payments.empty()) return;
    peer.payments_announced += payments.size();
    turn.send(peer, Inventory{.payments = std::move(payments)});
}

}  // namespace bezant
