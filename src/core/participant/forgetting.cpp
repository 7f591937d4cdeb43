// SPDX-License-Identifier: Apache-2.0
#include "core/participant/forgetting.hpp"

#include <algorithm>

#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

void hold_for(const Peer& peer, HeldFacts& held) {
    held.hold_all(peer.blocks_asked.all());
    held.hold_all(peer.payments_asked.all());
    held.hold_all(peer.payments_waiting);
    if (!peer.partial) return;
    held.hold(peer.partial->block());
    for (const BodyPart& part : peer.partial->parts())
        if (const auto* payment = std::get_if<TransactionIndex>(&part)) held.hold(*payment);
}

/// Forgets the ids of announced payments that never arrived and are no longer wanted.
void forget_names(ParticipantState& self) {
    const TransactionTable& transactions = self.archive.transactions();
    if (transactions.unknown_count() < std::max(self.forget_at.names, unknown_payments_min)) return;
    HeldFacts held;
    hold_waiting_facts(self, held);
    self.archive.forget_unknown_transactions(held);
    self.forget_at.names = 2 * transactions.unknown_count();
}

}  // namespace

void hold_waiting_facts(const ParticipantState& self, HeldFacts& held) {
    // All payments of the relay are in the pool.
    self.pool.hold_facts(held);
    held.hold_all(self.orphans.payments());
    self.payment_requests.hold_facts(held);
    held.hold_all(self.refused.payments());
    for (const Peer& peer : self.peers.all()) hold_for(peer, held);
}

HeldFacts facts_held(const ParticipantState& self) {
    HeldFacts held;
    hold_waiting_facts(self, held);
    self.chain.hold_facts(held);
    self.wallet.hold_facts(held);
    return held;
}

void forget_buried(ParticipantState& self) {
    forget_names(self);
    if (is_forgetting_due(self)) forget_unused(self);
}

bool is_forgetting_due(const ParticipantState& self) {
    const TransactionTable& transactions = self.archive.transactions();
    return transactions.known_count() >=
               std::max(self.forget_at.transactions, self.options.transactions_in_memory_min) ||
           transactions.known_memory_bytes() >=
               std::max(self.forget_at.bytes, forgetting_bytes_min);
}

void forget_unused(ParticipantState& self) {
    Archive& archive = self.archive;
    const std::uint32_t top = archive.blocks()[archive.stored_tip()].height.value;
    const Height buried{top - std::min(top, blocks_in_memory_min)};
    self.chain.forget_waiting(buried);
    archive.forget_buried(buried, facts_held(self));
    const TransactionTable& left = archive.transactions();
    self.forget_at.transactions = 2 * left.known_count();
    self.forget_at.bytes = left.known_memory_bytes() + forgetting_bytes_min;
}

}  // namespace bezant
