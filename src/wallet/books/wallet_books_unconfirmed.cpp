// SPDX-License-Identifier: Apache-2.0
// The part of WalletBooks for unconfirmed payments. `judge` gives each a Verdict: waiting, lost or
// abandoned. `apply_verdict` then reserves the coins that a waiting one spends. Two payments are
// rivals if they share a *claim*: a spent coin or an order id.
#include <algorithm>

#include <tuple>
#include "core/rules/flood_price.hpp"
#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// Judges all unconfirmed payments afresh, parents first, and frees the coins that none reserves.
void WalletBooks::judge_all() {
    are_verdicts_stale_ = false;
    verdicts_.clear();
    revived_.clear();
    failed_.clear();
    change_.clear();
    const std::set<OutPoint> reserved_before = std::exchange(reserved_, {});
    const auto all = parents_first({unconfirmed_.begin(), unconfirmed_.end()},
                                   [&](Payment parent) { return unconfirmed_.contains(parent); });
    for (const Payment payment : all) verdicts_.emplace(payment, judge(payment));
    for (const Payment payment : all) apply_verdict(payment);
    for (const OutPoint& coin : reserved_before)
        if (!reserved_.contains(coin)) update_coin(coin);
    changed_.insert(all.begin(), all.end());
    // A lost coinbase changes only if its block returns, so later passes skip it.
    for (const Payment payment : all) {
        if (!payment->transaction.is_coinbase() || is_waiting(payment)) continue;
        unconfirmed_.erase(payment);
        lost_rewards_.insert(verdicts_.extract(payment));
    }
}

/// Judges a new payment if that changes no other verdict, and returns whether it did. This spares
/// `judge_all`, so the time for a new payment does not grow with the number that wait.
bool WalletBooks::judge_alone(Payment payment) {
    const auto has_rival = [&](const OutPoint& claim) { return graph_.spenders(claim).size() > 1; };
    if (graph_.has_child(payment->id) ||
        std::ranges::any_of(claims_of(payment->transaction), has_rival))
        return false;
    verdicts_.emplace(payment, judge(payment));
    apply_verdict(payment);
    return true;
}

/// Decides whether a payment waits, is lost or is abandoned. Its parents must have been judged.
WalletBooks::Verdict WalletBooks::judge(Payment payment) const {
    // It was seen in a block that the node has yet to download, so it waits.
    if (is_behind_ && !payment->sightings.empty() &&
        payment->sightings.rbegin()->height >= next_height())
        return {};
    // A coinbase is valid only in its own block, whose height is its `lock_height`.
    if (payment->transaction.is_coinbase())
        return {.status = PaymentStatus::lost,
                .lost_at = payment->transaction.lock_height,
                .is_impossible = true};
    Verdict verdict;
    for (const OutPoint& claim : claims_of(payment->transaction)) {
        const Payment rival = confirmed_spender(claim);
        if (rival == nullptr) continue;
        const Height height = on_chain(rival)->height;
        verdict.status = PaymentStatus::lost;
        verdict.rivals.push_back(rival->id);
        verdict.lost_at = std::min(verdict.lost_at.value_or(height), height);
    }
    for (const Input& input : payment->transaction.inputs)
        if (verdict.rivals.empty()) note_missing_coin(verdict, input.previous);
    std::ranges::sort(verdict.rivals);
    verdict.rivals.erase(std::ranges::unique(verdict.rivals).begin(), verdict.rivals.end());
    // `is_impossible` keeps a loss visible when `abandoned` replaces that status. An abandoned
    // payment keeps its other status while a mempool holds it.
    verdict.is_impossible = verdict.status == PaymentStatus::lost;
    if (payment->is_abandoned && !is_held(payment)) verdict.status = PaymentStatus::abandoned;
    return verdict;
}

/// Makes the verdict `lost` if the payment that creates this coin has failed. A coin that is merely
/// missing proves nothing: the chain may have lost its creator only for a while, as when a node is
/// restored from a backup.
void WalletBooks::note_missing_coin(Verdict& verdict, const OutPoint& coin) const {
    const Payment parent = graph_.find(coin.transaction);
    const Verdict* const parent_verdict = verdict_of(parent);
    const bool has_parent_failed = parent_verdict != nullptr && !is_waiting(parent);
    if (!has_parent_failed || (!is_behind_ && ledger_.has_coin(coin))) return;
    verdict.status = PaymentStatus::lost;
    // The payment inherits its parent's rivals. A lost coinbase has none, and is listed itself.
    verdict.rivals =
        parent->transaction.is_coinbase() ? std::vector{parent->id} : parent_verdict->rivals;
    verdict.lost_at = parent_verdict->lost_at;
}

void WalletBooks::apply_verdict(Payment payment) {
    if (is_waiting(payment)) return reserve_coins(payment);
    const bool spends_our_coins = concerns({}, payment->spent, keyring_);
    if (spends_our_coins) failed_.push_back(payment);
}

/// Reserves a waiting payment's coins, and notes its change; call it for parents first. It marks
/// the payment as *trusted* if the payment and its waiting ancestors spend only the wallet's coins,
/// and as *contested* if one of them has a waiting rival.
void WalletBooks::reserve_coins(Payment payment) {
    Verdict& verdict = verdicts_.at(payment);
    if (payment->is_abandoned && is_held(payment)) revived_.push_back(payment);
    verdict.is_trusted = !payment->spent.empty();
    for (const OutPoint& claim : claims_of(payment->transaction)) {
        for (const Payment rival : graph_.spenders(claim)) {
            if (rival == payment || !is_waiting(rival)) continue;
            verdict.is_contested = true;
            if (std::ranges::count(verdict.rivals, rival->id) == 0)
                verdict.rivals.push_back(rival->id);
        }
    }
    for (std::size_t i = 0; i < payment->spent.size(); ++i) {
        const OutPoint& coin = payment->transaction.inputs[i].previous;
        if (const Payment parent = graph_.find(coin.transaction); is_waiting(parent)) {
            verdict.is_contested = verdict.is_contested || verdict_of(parent)->is_contested;
            verdict.is_trusted = verdict.is_trusted && verdict_of(parent)->is_trusted;
        }
        if (!spends_ours(payment->spent[i], keyring_)) {
            verdict.is_trusted = false;
            continue;
        }
        reserved_.insert(coin);
        if (free_.contains(coin)) update_coin(coin);
        change_.erase(coin);
    }
    std::ranges::sort(verdict.rivals);
    const std::vector<Output>& outputs = payment->transaction.outputs;
    for (std::uint32_t i = 0; verdict.is_trusted && i < outputs.size(); ++i)
        if (is_ours(outputs[i], keyring_)) change_.insert({payment->coin_at(i), outputs[i]});
}

const WalletBooks::Verdict* WalletBooks::verdict_of(Payment payment) const {
    for (const auto* all : {&verdicts_, &lost_rewards_})
        if (const auto found = all->find(payment); found != all->end()) return &found->second;
    return nullptr;
}

bool WalletBooks::is_waiting(Payment payment) const {
    return status_of(payment) == PaymentStatus::waiting;
}

PaymentStatus WalletBooks::status_of(Payment payment) const {
    const Verdict* const verdict = verdict_of(payment);
    return verdict == nullptr ? PaymentStatus::confirmed : verdict->status;
}

/// Whether a mempool holds the payment. This is unrelated to `has_held_payment`.
bool WalletBooks::is_held(Payment payment) const { return ledger_.holds(payment->id); }

// Whether the payment's outputs count as money. A payment without a verdict is confirmed.
bool WalletBooks::counts(Payment payment) const {
    const Verdict* const verdict = verdict_of(payment);
    if (verdict == nullptr) return true;
    if (verdict->status != PaymentStatus::waiting) return false;
    const auto ours = [&](const Output& coin) { return spends_ours(coin, keyring_); };
    return is_held(payment) ||
           (!verdict->is_contested && std::ranges::any_of(payment->spent, ours));
}

// The graph tracks an order id as a pseudo-coin. Of its spenders, a confirmed one is preferred,
// then one in a mempool. A failed one is never returned.
WalletBooks::Payment WalletBooks::payment_with(const OrderId& id) const {
    const auto spenders = graph_.spenders(id_coin_of(lasting_key_of(keyring_), id));
    const auto best = std::ranges::min_element(spenders, {}, [&](Payment each) {
        return std::tuple{status_of(each) != PaymentStatus::confirmed, has_failed(status_of(each)),
                          !is_held(each), each->id};
    });
    return best == spenders.end() || has_failed(status_of(*best)) ? nullptr : *best;
}

Wide WalletBooks::worth_at(const OutPoint& coin, Time now) const {
    const Payment creator = graph_.find(coin.transaction);
    const Sighting* const block = creator == nullptr ? nullptr : on_chain(creator);
    const Output* const output = block == nullptr ? nullptr : creator->output(coin.index);
    return output == nullptr ? 0 : worth_of(output->amount, now - from_unix_seconds(block->time));
}

// Whether the signers seem to delay a payment of ours. In a flood of free payments, they delay
// those whose coins have too little `worth`, which is value times age.
bool WalletBooks::has_held_payment(Time now) const {
    // A node needs about 12 s to notice an offline signer, so a shorter wait may have that cause.
    constexpr Duration usual_wait = seconds(20);
    if (!ledger_.parameters().currency) return false;
    return std::ranges::any_of(waiting(), [&](Payment payment) {
        Wide worth = 0;
        for (const Input& input : payment->transaction.inputs)
            worth += worth_at(input.previous, now);
        return own_payments_.contains(payment) && is_held(payment) &&
               now - payment->seen_at >= usual_wait &&
               worth < price_of(disk_weight_of(payment->transaction));
    });
}

std::vector<WalletBooks::Payment> WalletBooks::with_ancestors(std::vector<Payment> payments) const {
    return parents_first(std::move(payments), [&](Payment parent) { return is_waiting(parent); });
}

/// Returns these payments and their ancestors that `is_included` accepts, each after its parents.
/// It is a depth-first search with `payments` as the stack, so it begins with the last of them.
std::vector<WalletBooks::Payment> WalletBooks::parents_first(
    std::vector<Payment> payments, const std::function<bool(Payment)>& is_included) const {
    std::vector<Payment> order;
    std::map<Payment, bool> is_listed;  // false until its parents are in `order`
    while (!payments.empty()) {
        const Payment payment = payments.back();
        const auto [entry, is_new] = is_listed.emplace(payment, false);
        if (!is_new) {
            if (!std::exchange(entry->second, true)) order.push_back(payment);
            payments.pop_back();
            continue;
        }
        for (std::size_t i = 0; i < payment->spent.size(); ++i) {
            const Payment parent = graph_.find(payment->transaction.inputs[i].previous.transaction);
            if (parent != nullptr && is_included(parent)) payments.push_back(parent);
        }
    }
    return order;
}

}  // namespace bezant
