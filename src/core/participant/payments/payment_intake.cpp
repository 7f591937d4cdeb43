// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_intake.hpp"

#include <algorithm>

#include "core/ledger/reference.hpp"
#include "core/mempool/mempool.hpp"
#include "core/mempool/pool_walk.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/fee_floor.hpp"
#include "core/participant/payments/payment_announcer.hpp"
#include "core/participant/payments/payment_blame.hpp"
#include "core/participant/payments/payment_deferral.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"
#include "core/rules/refusal.hpp"

namespace bezant {

namespace {

void reorder_relay(ParticipantState& self) {
    const std::vector<TransactionIndex> parents_first = self.pool.payments();
    const auto has_parents_in_relay = [&](TransactionIndex payment) {
        return std::ranges::all_of(self.pool.entry(payment)->parents(), [&](TransactionIndex each) {
            return self.relay.contains(each);
        });
    };
    for (const TransactionIndex payment : parents_first)
        if (!has_parents_in_relay(payment)) self.relay.remove(payment);
    for (const TransactionIndex payment : parents_first) {
        if (!self.relay.contains(payment) && has_parents_in_relay(payment) &&
            !self.pool.has_too_many_ancestors(payment))
            self.relay.add(payment);
    }
}

/// Adds the descendants of newly confirmed payments that now have few enough ancestors.
void release_descendants(ParticipantState& self, std::span<const TransactionIndex> confirmed) {
    const Mempool& pool = self.pool;
    DistinctPayments found;
    for (const TransactionIndex payment : confirmed)
        for (const CoinIndex coin : self.archive.transactions()[payment].creates)
            if (const auto child = pool.spender(coin)) found.add(*child);
    std::vector<TransactionIndex> released;
    for (std::size_t next = 0; next < found.size(); ++next) {
        if (!self.relay.contains(found[next])) {
            if (pool.has_too_many_ancestors(found[next])) continue;
            released.push_back(found[next]);
        }
        for (const TransactionIndex child : pool.entry(found[next])->children()) found.add(child);
    }
    std::ranges::sort(released, {},
                      [&](TransactionIndex each) { return pool.entry(each)->sequence; });
    for (const TransactionIndex payment : released) self.relay.add(payment);
}

/// Adds payments to the relay after the pool has followed the chain, and the relay has lost those
/// that left the pool. Afterwards two things hold, without which a peer would fetch payments only
/// to drop them:
/// - Each payment stands after its unconfirmed parents.
/// - The relay has exactly the payments whose number of ancestors a pool accepts. Undone blocks may
///   return longer chains; the rest of those follows as their beginnings are confirmed.
///
/// Linear in the pool if payments have returned, and otherwise in what the new blocks have freed.
void extend_relay(ParticipantState& self, const PoolChange& change) {
    if (!change.returned.empty()) {
        reorder_relay(self);
    } else if (self.relay.size() < self.pool.size()) {
        release_descendants(self, change.confirmed);
    }
}

/// Prepares a payment that has entered the pool for its announcement to all peers that lack it.
void record_accepted(Turn& turn, TransactionIndex payment, const std::optional<PeerId>& from,
                     std::span<const PeerId> announcers) {
    ParticipantState& self = turn.self;
    Peer* sender = from ? self.peers.find(*from) : nullptr;
    const bool sender_is_told = sender != nullptr && !self.relay.has_more(sender->announced_up_to);
    self.relay.add(payment);
    if (sender != nullptr) {
        self.relay.mark_known(payment, sender->slot);
        sender->payment_at = turn.now;
        ++sender->useful_payments;
    }
    if (sender_is_told) sender->announced_up_to = self.relay.end();
    for (const PeerId announcer : announcers) {
        if (announcer == from) continue;
        if (const Peer* peer = self.peers.find(announcer))
            self.relay.mark_known(payment, peer->slot);
    }
    self.wallet.add_pending(self.archive.transactions()[payment], self.archive.coins(), self.pool);
    turn.effects.notice(PaymentAccepted{.from = from, .payment = payment});
}

bool pays_us(const ParticipantState& self, TransactionIndex payment) {
    const Transaction& transaction = self.archive.transactions()[payment].transaction;
    return !self.wallet.is_payer_of(transaction) &&
           std::ranges::any_of(transaction.outputs, [&](const Output& output) {
               return output.owner == self.wallet.owner();
           });
}

void report_double_spend(Turn& turn, TransactionIndex held, TransactionIndex offered) {
    const bool concerns_us = pays_us(turn.self, held) || pays_us(turn.self, offered);
    turn.effects.notice(
        DoubleSpendAttempted{.held = held, .offered = offered, .pays_us = concerns_us});
}

/// Returns the payment, in the pool or on the chain, that spends the coin of a refused one.
std::optional<TransactionIndex> rival_of(const ParticipantState& self, TransactionIndex payment,
                                         const Refusal& refusal) {
    if (const auto* conflict = std::get_if<Conflict>(&refusal)) {
        if (is_id_coin(self.archive.coins().outpoint(conflict->coin))) return std::nullopt;
        return conflict->held;
    }
    const auto* invalid = std::get_if<Invalid>(&refusal);
    if (invalid == nullptr || invalid->rejection.reason != Reason::coin_already_spent)
        return std::nullopt;
    return confirmed_rival(self.archive, payment, self.chain.tip());
}

/// Removes the payment's outputs from the wallet, unless a copy with other signatures is in the
/// pool or on the chain.
void forget_outputs(ParticipantState& self, TransactionIndex payment) {
    const TransactionFact& fact = self.archive.transactions()[payment];
    if (self.pool.find(fact.id)) return;
    if (fact.creates.empty() || self.chain.coin(fact.creates.front()).state == CoinState::unknown)
        self.wallet.remove_pending(fact, self.archive.coins(), self.pool);
}

void remove_evicted(ParticipantState& self, std::span<const TransactionIndex> evicted) {
    for (const TransactionIndex payment : evicted) {
        self.relay.remove(payment);
        self.orphans.take(payment);
        forget_outputs(self, payment);
    }
}

/// Defers the orphans that the pool has dropped to make room. Their parents may be on their way
/// from another peer; if not, the parents were deferred themselves.
void keep_orphan(Turn& turn, TransactionIndex payment, const std::optional<PeerId>& sender,
                 std::span<const PeerId> announcers) {
    ParticipantState& self = turn.self;
    for (const auto& dropped : self.orphans.add(payment, sender, announcers)) {
        if (is_on_chain(self, dropped.payment) || self.pool.contains(dropped.payment)) continue;
        const bool are_others_asked =
            std::ranges::any_of(self.peers.greeted(), [&](const Peer& peer) {
                return peer.id != dropped.from && !peer.payments_asked.empty();
            });
        defer(turn, dropped.announcers, dropped.payment,
              are_others_asked ? Retry::when_idle : Retry::after_block);
    }
}

void refuse(Turn& turn, TransactionIndex payment, Peer* from, std::span<const PeerId> announcers,
            const Refusal& refusal) {
    ParticipantState& self = turn.self;
    const std::optional<PeerId> sender = from ? std::optional{from->id} : std::nullopt;
    if (std::holds_alternative<MissingParents>(refusal)) {
        keep_orphan(turn, payment, sender, announcers);
    } else {
        const Retry retry = retry_after(refusal);
        self.refused.add(payment, self.archive.transactions()[payment].bytes, retry);
        defer(turn, announcers, payment, retry);
    }
    if (is_harmless(refusal)) return;
    if (const auto* full = std::get_if<PoolFull>(&refusal)) {
        remove_evicted(self, full->evicted);
        consider_fee_floor(turn);
    }
    if (const auto rival = rival_of(self, payment, refusal))
        report_double_spend(turn, *rival, payment);
    turn.effects.notice(PaymentRefused{.from = sender, .payment = payment, .refusal = refusal});
    if (from != nullptr && is_sender_to_blame(refusal))
        penalise(turn, *from, Misconduct::invalid_payment);
}

/// Adds orphans whose parents have arrived.
void adopt(Turn& turn, std::span<const TransactionIndex> orphans) {
    ParticipantState& self = turn.self;
    for (const TransactionIndex orphan : orphans) {
        turn.effects.charge({.signatures = signatures_of(self.archive, orphan), .bytes = 0});
        record_accepted(turn, orphan, self.orphans.take(orphan), {});
    }
}

void report_refused(Turn& turn, std::span<const RefusedOrphan> orphans) {
    for (const auto& [orphan, refusal] : orphans) {
        // An orphan that still lacks a parent, and is refused, has lost its place.
        const bool lacks_parent = std::holds_alternative<MissingParents>(refusal);
        defer(turn, turn.self.orphans.take_announcers(orphan), orphan,
              lacks_parent ? Retry::after_block : retry_after(refusal));
        if (is_harmless(refusal)) continue;
        const std::string what = "payment " + shown(turn.self.archive.transactions()[orphan].id);
        turn.effects.notice(DataRefused{.from = turn.self.orphans.sender_of(orphan),
                                        .what = what,
                                        .refusal = refusal,
                                        .is_routine = true});
    }
}

void admit(Turn& turn, TransactionIndex payment, const std::optional<PeerId>& from,
           std::span<const PeerId> announcers, const Admission& admission) {
    ParticipantState& self = turn.self;
    record_accepted(turn, payment, from, announcers);
    adopt(turn, admission.adopted_orphans);
    report_refused(turn, admission.refused_orphans);
    remove_evicted(self, admission.evicted);
    schedule_announcements(turn);
    consider_fee_floor(turn);
}

}  // namespace

std::optional<Refusal> take_payment(Turn& turn, TransactionIndex payment, Peer* from) {
    ParticipantState& self = turn.self;
    auto announcers = self.payment_requests.forget(payment);
    if (from != nullptr && self.relay.mark_known(payment, from->slot)) return std::nullopt;
    auto admission = self.pool.add(payment, self.chain.tip());
    const bool checked = admission || was_verified(admission.error());
    turn.effects.charge({.signatures = checked ? signatures_of(self.archive, payment) : 0,
                         .bytes = self.archive.transactions()[payment].bytes});
    if (!admission) {
        // The request to the sender may have been given up.
        if (from != nullptr && std::ranges::count(announcers, from->id) == 0)
            announcers.push_back(from->id);
        refuse(turn, payment, from, {announcers.data(), announcers.size()}, admission.error());
        return std::move(admission.error());
    }
    const std::optional<PeerId> sender = from ? std::optional{from->id} : std::nullopt;
    admit(turn, payment, sender, {announcers.data(), announcers.size()}, *admission);
    return std::nullopt;
}

void submit(Turn& turn, TransactionIndex payment) {
    const auto refusal = take_payment(turn, payment, nullptr);
    if (refusal && is_harmless(*refusal))
        turn.effects.notice(
            PaymentRefused{.from = std::nullopt, .payment = payment, .refusal = *refusal});
}

void expire(Turn& turn, TransactionIndex payment) {
    remove_evicted(turn.self, turn.self.pool.remove(payment));
    turn.self.refused.clear();
    ask_again(turn, Retry::after_removal);
    consider_fee_floor(turn);
}

void follow_pool(Turn& turn, const PoolChange& change) {
    ParticipantState& self = turn.self;
    self.relay.remove_all(change.confirmed);
    for (const PoolChange::Dropped& dropped : change.dropped) {
        self.relay.remove(dropped.payment);
        forget_outputs(self, dropped.payment);
        if (dropped.winner) report_double_spend(turn, dropped.payment, *dropped.winner);
    }
    extend_relay(self, change);
    for (const TransactionIndex payment : change.returned)
        self.wallet.add_pending(self.archive.transactions()[payment], self.archive.coins(),
                                self.pool);
    self.refused.clear();
    self.relay.remove_all(change.adopted);  // they come last, with what their senders know
    adopt(turn, change.adopted);
    report_refused(turn, change.refused_orphans);
    const bool has_removed = !change.dropped.empty() || !change.returned.empty();
    ask_again(turn, has_removed ? Retry::after_removal : Retry::after_block);
    schedule_announcements(turn);
    consider_fee_floor(turn);
}

void pay(Turn& turn, const PayOrder& order) {
    ParticipantState& self = turn.self;
    const auto fail = [&](PayError error) {
        turn.effects.notice(OrderFailed{.order = order.order, .error = error});
    };
    complete_wallet(self);
    auto payment = self.wallet.pay(order, self.chain, self.pool, self.archive);
    if (!payment) return fail(payment.error());
    const TransactionIndex index = self.archive.add_transaction(std::move(*payment));
    self.archive.vouch_for(index);
    if (take_payment(turn, index, nullptr)) return fail(PayError::refused_by_pool);
    turn.effects.notice(OrderPaid{.order = order.order, .payment = index});
}

}  // namespace bezant
