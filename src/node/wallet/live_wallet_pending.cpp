// SPDX-License-Identifier: Apache-2.0
// Waiting and lost payments, and the warnings that the owner gets.
#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/mempool/chain_limits.hpp"
#include "node/wallet/live_wallet.hpp"

namespace bezant::node {

using store::Database;

namespace {

std::vector<Output> outputs_spent(const TransactionFact& fact, const Archive& archive) {
    std::vector<Output> spent;
    for (const CoinIndex coin : fact.spends) {
        const Output* output = archive.coins().output(coin);
        if (output == nullptr) return {};
        spent.push_back(*output);
    }
    return spent;
}

}  // namespace

std::string to_text(const WalletNotice& notice, std::string_view address_prefix) {
    std::string text = notice.kind == WalletNotice::Kind::payment_lost ? "PAYMENT LOST: "
                                                                       : "ATTEMPTED DOUBLE SPEND: ";
    text += to_hex_reversed(notice.payment.id.view());
    const bool we_pay = notice.payment.sent > Amount{};
    const Amount worth = we_pay ? notice.payment.sent : notice.payment.received;
    text += (we_pay ? ", which spends " : ", which pays you ") + to_text(worth) + " BZT";
    if (!notice.payment.counterparts.empty()) {
        text += (we_pay ? " to " : " from ") +
                address_of(notice.payment.counterparts.front().owner, address_prefix);
    }
    if (!notice.rival) return text + ": a payment that it depends on was lost";
    text += notice.kind == WalletNotice::Kind::payment_lost
                ? ": its coins were spent by, or disappeared with, "
                : ": another payment tries to spend the same coins, ";
    return text + to_hex_reversed(notice.rival->view());
}

void LiveWallet::join(const Participant& participant) {
    participant_ = &participant;
    for (const TransactionIndex payment : participant.mempool().payments()) watch(payment, {});
}

bool LiveWallet::is_held(const PendingPayment& pending) const {
    if (participant_ == nullptr) return false;
    const auto index = archive_.transactions().find(pending.full_id);
    return index && participant_->mempool().contains(*index);
}

/// Returns whether the pool accepts a payment that spends this one's outputs: it refuses chains
/// that are too long.
bool LiveWallet::can_be_built_on(const PendingPayment& pending) const {
    if (!is_held(pending)) return false;
    const TransactionIndex parent = *archive_.transactions().find(pending.full_id);
    return is_within_chain_limits(std::span{&parent, 1}, participant_->mempool());
}

/// Returns the payments that are not lost: the wallet's own, whether the pool has them or not, and
/// other people's if the pool has them.
std::map<TransactionId, const PendingPayment*> LiveWallet::waiting() const {
    const std::set<TransactionId> dead = dead_among(books_.pending);
    std::map<TransactionId, const PendingPayment*> waiting;
    for (const auto& [id, pending] : books_.pending) {
        if (!dead.contains(id) && (pending.is_ours() || is_held(pending)))
            waiting.emplace(id, &pending);
    }
    return waiting;
}

std::optional<WalletPayment> LiveWallet::known_meaning(TransactionIndex payment) const {
    const TransactionFact& fact = archive_.transactions()[payment];
    const std::vector<Output> spent = outputs_spent(fact, archive_);
    const auto ours = [&](const Output& output) { return is_ours(output, keyring_); };
    if (std::ranges::none_of(spent, ours) && std::ranges::none_of(fact.transaction.outputs, ours))
        return std::nullopt;
    return meaning_of(fact.transaction, fact.id, spent, keyring_);
}

/// Tracks a payment that the pool has accepted, if it concerns the wallet.
void LiveWallet::watch(TransactionIndex payment, Time now) {
    const TransactionFact& fact = archive_.transactions()[payment];
    if (books_.pending.contains(fact.id)) return;
    auto meaning = known_meaning(payment);
    if (!meaning) return;
    meaning->time = wallet_seconds(now);
    PendingPayment pending{.payment = std::move(*meaning),
                           .transaction = fact.transaction,
                           .full_id = fact.full_id,
                           .rivals = {}};
    if (!pending.is_ours() && !has_room_for_others()) return;
    // A payment of ours that is unknown here was made elsewhere with the same keys. If it cannot be
    // written, it is still tracked until the node stops, as other people's payments are.
    if (pending.is_ours()) write_pending(pending);
    free_.add(books_.pending.emplace(fact.id, std::move(pending)).first->second);
}

/// Returns the output behind an outpoint, if it is unspent or belongs to a waiting payment.
std::optional<Output> LiveWallet::output_of(const OutPoint& outpoint) const {
    const auto parent = books_.pending.find(outpoint.transaction);
    if (parent != books_.pending.end())
        return parent->second.transaction.outputs.at(outpoint.index);
    if (const auto coin = ledger_.coin(outpoint)) return coin->output;
    return std::nullopt;
}

/// Evaluates all pending payments again after keys were added: one of our own may have been taken
/// for someone else's.
void LiveWallet::reevaluate_pending() {
    for (auto& [id, pending] : books_.pending) {
        std::vector<Output> spent;
        for (const Input& input : pending.transaction.inputs)
            if (const auto output = output_of(input.previous)) spent.push_back(*output);
        if (spent.size() != pending.transaction.inputs.size()) continue;
        WalletPayment meaning = meaning_of(pending.transaction, id, spent, keyring_);
        meaning.time = pending.payment.time;
        if (meaning.sent < pending.payment.sent || meaning == pending.payment) continue;
        pending.payment = std::move(meaning);
        if (pending.is_ours()) write_pending(pending);
    }
    if (participant_ != nullptr) join(*participant_);
    free_.follow({}, next_height());
}

void LiveWallet::noticed(const Notice& notice, Time now) {
    if (participant_ == nullptr) return;
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
        watch(accepted->payment, now);
    } else if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        tip_moved(*moved, now);
    } else if (const auto* attempt = std::get_if<DoubleSpendAttempted>(&notice)) {
        report_double_spend(*attempt);
    }
}

void LiveWallet::tip_moved(const TipMoved& moved, Time now) {
    // Payments of disconnected blocks come back with the store's steps, unless the wallet is
    // behind.
    if (!is_complete())
        for (const TransactionIndex payment : moved.pool.returned) watch(payment, now);
    for (const TransactionIndex payment : moved.pool.adopted) watch(payment, now);
    record_losses(moved.pool);
}

/// Records which payments the pool dropped. The store's next step says which are confirmed. Other
/// people's payments that are neither were evicted and may come again.
void LiveWallet::record_losses(const PoolChange& change) {
    std::map<TransactionId, TransactionId> winners;
    for (const PoolChange::Dropped& each : change.dropped) {
        const TransactionFact& fact = archive_.transactions()[each.payment];
        TransactionId winner;
        if (each.winner) winner = archive_.transactions()[*each.winner].id;
        for (const Input& input : fact.transaction.inputs) {
            const auto parent = winners.find(input.previous.transaction);
            if (!each.winner && parent != winners.end()) winner = parent->second;
        }
        if (winner == TransactionId{}) continue;
        winners.emplace(fact.id, winner);
        if (books_.pending.contains(fact.id)) losses_.emplace(fact.id, winner);
    }
    std::set<TransactionId> leaving;
    const auto note_leaving = [&](TransactionIndex payment) {
        const TransactionId& id = archive_.transactions()[payment].id;
        if (books_.pending.contains(id)) leaving.insert(id);
    };
    for (const TransactionIndex confirmed : change.confirmed) note_leaving(confirmed);
    for (const PoolChange::Dropped& each : change.dropped) note_leaving(each.payment);
    forget_evicted(leaving);
}

/// Forgets other people's payments that the pool no longer has, except these.
void LiveWallet::forget_evicted(const std::set<TransactionId>& leaving) {
    const std::set<TransactionId> kept = kept_among(books_.pending);
    std::erase_if(books_.pending, [&](const auto& entry) {
        return !kept.contains(entry.first) && !leaving.contains(entry.first) &&
               !is_held(entry.second);
    });
}

bool LiveWallet::has_room_for_others() {
    const auto is_full = [&] {
        return books_.pending.size() >= options_.waiting_of_others_max &&
               books_.pending.size() - kept_among(books_.pending).size() >=
                   options_.waiting_of_others_max;
    };
    if (is_full()) forget_evicted({});
    return !is_full();
}

/// Stores the recorded losses. Most losses are also visible in the blocks. The exception is a
/// payment of ours that depends on someone else's payment whose coins were spent otherwise.
void LiveWallet::write_losses() {
    if (losses_.empty()) return;
    WalletDraft draft{books_, keyring_, id_};
    Database::Batch batch{ledger_.database()};
    const std::set<TransactionId> dead = dead_among(books_.pending);
    for (const auto& [payment, rival] : losses_)
        if (!dead.contains(payment)) draft.add_rival(payment, rival, batch);
    losses_.clear();
    if (ledger_.database().write(std::move(batch))) apply(std::move(draft));
}

void LiveWallet::report_double_spend(const DoubleSpendAttempted& attempt) {
    if (!options_.on_notice) return;
    const auto held = known_meaning(attempt.held);
    const auto offered = known_meaning(attempt.offered);
    if (!held && !offered) return;
    const TransactionId& rival = archive_.transactions()[held ? attempt.offered : attempt.held].id;
    options_.on_notice({.kind = WalletNotice::Kind::double_spend_attempted,
                        .payment = held ? *held : *offered,
                        .rival = rival});
}

void LiveWallet::report_lost(const std::set<TransactionId>& before) {
    if (!options_.on_notice) return;
    for (const TransactionId& id : dead_among(books_.pending)) {
        if (before.contains(id)) continue;
        const PendingPayment& lost = books_.pending.at(id);
        options_.on_notice(
            {.kind = WalletNotice::Kind::payment_lost,
             .payment = lost.payment,
             .rival = lost.rivals.empty() ? std::nullopt : std::optional{lost.rivals.front()}});
    }
}

}  // namespace bezant::node
