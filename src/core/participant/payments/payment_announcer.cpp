// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_announcer.hpp"

#include <algorithm>
#include <utility>

#include "core/participant/participant_state.hpp"
#include "core/participant/payments/fee_floor.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

bool has_announcements(const PaymentRelay& relay, const Peer& peer) {
    return (relay.has_more(peer.announced_up_to) || peer.is_rewind_due) &&
           peer.payments_announced < peer.their_window;
}

/// Returns how long the next rewind must wait. A rewind reads the whole relay, and a peer that
/// defers the same payments over and over gets only a thousand of them a second.
Duration pause_after_rewind(const PaymentRelay& relay, const Peer& peer) {
    constexpr std::uint64_t times = announcements_per_payment_max;
    const std::uint64_t announced =
        peer.payments_announced + (peer.wants_all ? 2 * relay.size() : 0);
    const bool is_excessive =
        peer.payments_deferred > service_slack + announced / times * (times - 1);
    const std::uint64_t repeated = is_excessive ? peer.payments_deferred - peer.rewind.deferred : 0;
    return Duration{static_cast<std::int64_t>(relay.size() + 1'000 * repeated)};
}

/// Goes back to the peer's first deferred payment. Between two rewinds every payment has its turn,
/// so that those which are deferred each time cannot starve later ones.
void rewind_if_due(const Turn& turn, Peer& peer) {
    PaymentRelay& relay = turn.self.relay;
    const Rewind& last = peer.rewind;
    if (!peer.is_rewind_due || peer.announced_up_to < last.end) return;
    const bool has_timer = turn.self.options.announce_interval > Duration{};
    if (has_timer && last.at <= turn.now && turn.now < last.at + last.pause) return;
    if (peer.wants_all) {
        relay.forget_slot(peer.slot);
        peer.payments_deferred += relay.size();
    }
    peer.rewind = {turn.now, pause_after_rewind(relay, peer), relay.end(), peer.payments_deferred};
    peer.is_rewind_due = peer.wants_all = false;
    peer.announced_up_to =
        std::min(peer.announced_up_to, std::exchange(peer.deferred_from, UINT64_MAX));
}

void start_timer(Turn& turn, Peer& peer) {
    peer.announcing = true;
    turn.wake(TimerKind::announce_payments, peer,
              turn.self.random.exponential(turn.self.options.announce_interval));
}

/// Returns the least time between two announcements to a peer of a signed network. It grows with
/// the mempool, so that a lone payment leaves at once, and a burst in large messages.
Duration spacing_of_announcements(const ParticipantState& self) {
    const Duration spacing{2'000 + 20 * static_cast<std::int64_t>(self.pool.size())};
    return std::min(spacing, self.options.announce_interval);
}

void schedule(Turn& turn, Peer& peer) {
    const ParticipantState& self = turn.self;
    if (peer.announcing || !has_announcements(self.relay, peer)) return;
    if (self.options.announce_interval <= Duration{}) return announce_payments(turn, peer);
    // A peer that sleeps would take a long backlog of small announcements for a flood.
    constexpr std::uint32_t unanswered_max = 100;
    if (!self.is_signed || peer.unanswered_announcements >= unanswered_max)
        return start_timer(turn, peer);
    const Duration spacing = spacing_of_announcements(self);
    const Duration since = turn.now - peer.announced_at;
    if (since < Duration{} || since >= spacing) return announce_payments(turn, peer);
    peer.announcing = true;
    turn.wake(TimerKind::announce_payments, peer, spacing - since);
}

}  // namespace

void schedule_announcements(Turn& turn) {
    for (Peer& peer : turn.self.peers.greeted()) schedule(turn, peer);
}

void announce_payments(Turn& turn, Peer& peer) {
    PaymentRelay& relay = turn.self.relay;
    const auto is_wanted = [&](TransactionIndex payment) {
        return is_above_floor(turn.self, peer, payment);
    };
    peer.announcing = false;
    while (has_announcements(relay, peer)) {
        rewind_if_due(turn, peer);
        if (peer.is_rewind_due && !relay.has_more(peer.announced_up_to))
            return start_timer(turn, peer);
        const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(
            inventory_per_message_max, peer.their_window - peer.payments_announced));
        std::vector<TransactionIndex> payments =
            relay.take_unknown(peer.slot, peer.announced_up_to, count, is_wanted);
        if (payments.empty()) continue;
        peer.payments_announced += payments.size();
        if (turn.self.is_signed) {
            peer.announced_at = turn.now;
            ++peer.unanswered_announcements;
        }
        turn.send(peer, Inventory{.payments = std::move(payments)});
    }
}

void process_window(Turn& turn, Peer& peer, const InventoryWindow& window) {
    peer.their_window = std::max(peer.their_window, window.limit);
    for (const TransactionIndex payment : window.deferred) {
        const auto position = turn.self.relay.mark_unknown(payment, peer.slot);
        if (!position) continue;
        peer.deferred_from = std::min(peer.deferred_from, *position);
        ++peer.payments_deferred;
    }
    if (window.again == InventoryWindow::Again::all) {
        peer.wants_all = true;
        peer.deferred_from = 0;
    }
    if (window.again != InventoryWindow::Again::none && peer.deferred_from != UINT64_MAX)
        peer.is_rewind_due = true;
    // An announcement causes at most a deferral, an `again` and a wider window.
    if (++peer.windows_heard > 3 * peer.payments_announced) charge_useless_message(turn, peer);
    schedule(turn, peer);
}

void announce_again(Turn& turn, Peer& peer) {
    // A peer that refuses them once more has fetched and verified so much in vain.
    constexpr std::size_t bytes_max = 500'000;
    ParticipantState& self = turn.self;
    if (peer.dropped) return;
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
