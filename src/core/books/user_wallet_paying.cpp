// SPDX-License-Identifier: Apache-2.0
// Whether and how an order is paid.
#include <algorithm>

#include "core/books/club/voucher_addresses.hpp"
#include "core/books/node_policy.hpp"
#include "core/books/user_wallet.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/currency.hpp"

namespace bezant {

bool has_expired(const PaymentFacts& payment, Time now) {
    return now >= payment.offered_at + pool_time_max;
}

std::vector<WalletBooks::Payment> payments_to_offer(const WalletBooks& books, Time now) {
    std::vector<WalletBooks::Payment> payments = books.waiting();
    std::erase_if(payments, [&](const PaymentFacts* each) { return has_expired(*each, now); });
    return books.with_ancestors(std::move(payments));
}

Hash256 UserWallet::key_of(const SendOrder& order) const {
    return Sha256{}.update(address_at(0).view()).update(as_bytes(order.idempotency_key)).finish();
}

/// A key has several payments if earlier ones have failed, or if released stores were merged.
std::vector<const IdempotencyRecord*> UserWallet::records_of(const SendOrder& order) const {
    std::vector<const IdempotencyRecord*> all;
    if (order.idempotency_key.empty() || currency()) return all;
    for (const Hash256& key : {key_of(order), sha256(as_bytes(order.idempotency_key))}) {
        for (auto [each, end] = records_.orders.equal_range(key); each != end; ++each)
            all.push_back(&each->second);
    }
    return all;
}

Result<std::optional<Receipt>, SendError> UserWallet::recorded_before(
    const SendOrder& order) const {
    const auto of_key = records_of(order);
    // Released programs forgot abandoned payments.
    const auto status_of = [&](const IdempotencyRecord* record) {
        const PaymentFacts* const payment = books_.graph().find(record->receipt.payment);
        return payment == nullptr ? PaymentStatus::abandoned : books_.status_of(payment);
    };
    // The payment that is most likely to reach the payee decides. Among equals, one that was made
    // for this very order goes first, and then a confirmed one.
    const auto best = std::ranges::min_element(of_key, {}, [&](const IdempotencyRecord* record) {
        const PaymentStatus status = status_of(record);
        return std::tuple{status == PaymentStatus::abandoned, has_failed(status),
                          record->order != digest_of(order), status != PaymentStatus::confirmed};
    });
    if (best != of_key.end()) {
        if (status_of(*best) != PaymentStatus::abandoned && (*best)->order != digest_of(order))
            return unexpected{SendError::key_of_another};
        if (!has_failed(status_of(*best))) return (*best)->receipt;
        if (source_.lacks_seen_blocks) return unexpected{SendError::scanning};
    }
    return std::nullopt;
}

Result<std::optional<Receipt>, SendError> UserWallet::chained_before(const SendOrder& order) const {
    const auto found = payment_by_ids(order, books_);
    if (!found) return unexpected{found.error()};
    if (*found == nullptr) return std::nullopt;
    const Transaction& payment = (*found)->transaction;
    Receipt receipt{(*found)->id, {}, {}};
    for (std::size_t i = 0; i < payment.outputs.size(); ++i)
        if (!books_.is_change(*found, i)) add(receipt.paid, payment.outputs[i].amount);
    return receipt;
}

/// Whether all payments to the order's address are for its request. Those to a lasting address
/// without a topic are for anything.
bool UserWallet::counts_earlier_payments(const SendOrder& order) const {
    return order.requested > Amount{} && (!currency() || order.payee_at(0).has_topic());
}

Result<std::optional<Receipt>, SendError> UserWallet::made_before(const SendOrder& order) const {
    auto known = currency() ? chained_before(order) : recorded_before(order);
    if (known ? known->has_value() : known.error() != SendError::request_is_paid) return known;
    if (counts_earlier_payments(order)) {
        const auto [sum, newest] = paid_to(order.payee_at(0));
        if (sum >= order.requested && (known || sum == order.outputs.front().amount)) return newest;
    }
    if (may_have_paid(order) != nullptr) return unexpected{SendError::may_be_paid};
    return known;
}

bool UserWallet::has_paid(const PublicKeyHash& owner) const {
    const auto pays = [&](const Output& each) {
        return each.owner == owner && each.amount > Amount{};
    };
    return std::ranges::any_of(books_.own_payments(), [&](const PaymentFacts* payment) {
        return std::ranges::any_of(payment->transaction.outputs, pays) &&
               !has_failed(books_.status_of(payment));
    });
}

UserWallet::PaidTo UserWallet::paid_to(const Address& payee, std::optional<Amount> only) const {
    PaidTo paid;
    // Of waiting payments that conflict, also through ancestors, only one can be confirmed.
    std::map<OutPoint, const PaymentFacts*> spenders;
    const auto claims_coins = [&](const PaymentFacts* payment) {
        if (books_.status_of(payment) == PaymentStatus::confirmed) return true;
        decltype(spenders) needed;
        for (const PaymentFacts* each : books_.with_ancestors({payment})) {
            for (const OutPoint& claim : claims_of(each->transaction)) {
                const auto other = spenders.find(claim);
                if (other != spenders.end() && other->second != each) return false;
                needed.emplace(claim, each);
            }
        }
        spenders.merge(needed);
        return true;
    };
    const auto amounts_in = [&](const PaymentFacts* payment) {
        std::vector<Amount> amounts;
        for (std::size_t i = 0; i < payment->transaction.outputs.size(); ++i) {
            const auto& [amount, owner] = payment->transaction.outputs[i];
            if (owner == payee.owner && amount > Amount{} && only.value_or(amount) == amount &&
                address_paid_by(payment->transaction, i) == payee &&
                !(currency() && books_.is_change(payment, i)))
                amounts.push_back(amount);
        }
        return amounts;
    };
    std::vector<WalletBooks::Payment> payments;
    for (const PaymentFacts* payment : books_.own_payments())
        if (!amounts_in(payment).empty()) payments.push_back(payment);
    books_.sort_newest_first(payments);
    for (const PaymentFacts* payment : payments) {
        if (has_failed(books_.status_of(payment)) || !claims_coins(payment)) continue;
        for (const Amount amount : amounts_in(payment)) {
            add(paid.sum, amount);
            if (!paid.newest)
                paid.newest = {payment->id, amount, books_.item_of(payment)->payment.fee};
        }
    }
    return paid;
}

Amount UserWallet::spent_after(std::int64_t time) const {
    Amount sum;
    for (const PaymentFacts* payment : books_.own_payments()) {
        const Sighting* const block = books_.on_chain(payment);
        if (unix_seconds(payment->seen_at) <= time && (block == nullptr || block->time <= time))
            continue;
        const HistoryItem item = books_.item_of(payment).value();
        if (!item.is_impossible)
            add(sum, checked_subtract(item.payment.sent, item.payment.received).value_or(Amount{}));
    }
    return sum;
}

std::optional<UserWallet::EarlierPayment> UserWallet::paid_before(SendOrder order,
                                                                  bool may_repeat) const {
    const bool is_single_request = std::exchange(order.requested, {}) > Amount{};
    if (const auto own = made_before(order).value_or(std::nullopt))
        return EarlierPayment{.receipt = *own, .is_of_order = true};
    if (may_repeat) return std::nullopt;
    const Amount amount = order.outputs.front().amount;
    const auto other =
        paid_to(order.payee_at(0), is_single_request ? std::nullopt : std::optional{amount}).newest;
    if (!other) return std::nullopt;
    return EarlierPayment{.receipt = *other, .is_of_order = false};
}

// A known key is no exception: another device may have repeated its failed payment.
const PaymentFacts* UserWallet::may_have_paid(const SendOrder& order) const {
    if (currency() || !order.has_named_key()) return nullptr;
    const PaymentFacts* newest = nullptr;
    for (const TransactionId& id : source_.found()) {
        const PaymentFacts* const payment = books_.graph().find(id);
        if (payment == nullptr || has_failed(books_.status_of(payment)) ||
            !repeats(order, *payment) || !concerns({}, payment->spent, keyring_))
            continue;
        if (newest == nullptr || payment->seen_height > newest->seen_height) newest = payment;
    }
    if (newest == nullptr || !records_.label({LabelKind::payment, newest->id.bytes}).empty())
        return nullptr;
    const auto is_its_key = [&](const auto& each) {
        return each.second.receipt.payment == newest->id;
    };
    return std::ranges::any_of(records_.orders, is_its_key) ? nullptr : newest;
}

// The same order in the same state gives the same coins, so the fee that was shown is the one paid.
// Nobody has seen a key beyond the gap limit, so observers cannot repeat the choice.
Random UserWallet::random_for(const SendOrder& order) const {
    const keys::BranchKeys& change = keyring_.keys().back();
    const std::size_t hidden =
        std::max(change.used, change.issued) + keyring_.gap_limit(keys::KeyBranch::change);
    Sha256 hasher;
    if (!change.keys.empty())
        hasher.update(change.keys[std::min(hidden, change.keys.size() - 1)].view());
    const Hash256 hash = hasher.update(digest_of(order).view()).finish();
    return Random{Decoder{hash.view()}.u64("seed") + books_.free_coins().sum().value};
}

/// Returns why the payees of an order must not be paid, whatever coins the wallet has.
std::optional<SendError> UserWallet::refusal_of_payees(const SendOrder& order) const {
    for (std::size_t i = 0; i < order.outputs.size(); ++i) {
        if (is_fractional(order.outputs[i].amount, currency())) return SendError::fractional_amount;
        if (order.purpose_at(i).is_single_request && order.payee_at(i).has_topic() &&
            paid_to(order.payee_at(i)).newest)
            return SendError::request_is_paid;
    }
    if (const auto known = currency() ? payment_by_ids(order, books_) : nullptr; !known)
        return known.error();
    if (pays_voucher_address(order, books_, keyring_, records_)) return SendError::voucher_address;
    return std::nullopt;
}

PaymentPlanner::Plan UserWallet::quote(const SendOrder& order) const {
    const auto may_be_paid = [&](const Output& output) {
        return source_.unverified_payees.contains(output.owner);
    };
    if (has_unread_blocks(source_.state) || std::ranges::any_of(order.outputs, may_be_paid))
        return unexpected{SendError::scanning};
    if (const auto refusal = refusal_of_payees(order)) return unexpected{*refusal};
    std::optional<Amount> rest;
    if (counts_earlier_payments(order)) {
        const Amount paid = paid_to(order.payee_at(0)).sum;
        if (paid >= order.requested) return unexpected{SendError::above_request};
        if (paid > Amount{}) rest = Amount{order.requested.value - paid.value};
    }
    // The owner was told that she may pay it again, but a mempool holds it after all.
    const auto is_repeated = [&](const PaymentFacts* payment) {
        return concerns({}, payment->spent, keyring_) && repeats(order, *payment);
    };
    if ((!currency() || !order.purpose_at(0).id) &&
        std::ranges::any_of(books_.revived(), is_repeated))
        return unexpected{SendError::cannot_exclude};
    std::set<TransactionId> of_key;
    if (currency()) of_key = users_of_ids(order, books_, keyring_);
    for (const IdempotencyRecord* record : records_of(order))
        of_key.insert(record->receipt.payment);
    auto plan = plan_order(order, books_, of_key, source_.state, source_.now, random_for(order));
    if (plan && rest && plan->paid > *rest) return unexpected{SendError::above_request};
    const auto is_dust = [&](const Output& output) {
        return (order.meaning == keys::AmountMeaning::paid ? output.amount : plan->paid) <
               source_.dust_limit;
    };
    if (plan && std::ranges::any_of(order.outputs, is_dust)) return unexpected{SendError::dust};
    return plan;
}

UserWallet::Payment UserWallet::pay(const SendOrder& order) const {
    const auto before = made_before(order);
    if (!before) return unexpected{before.error()};
    if (*before) return Decided<Receipt>{**before};
    return sign(quote(order), order);
}

// An ancestor may be of another device. One that was abandoned and waits again is now needed.
ChangeSet UserWallet::keep(const Transaction& payment, std::vector<Output> spent) const {
    std::vector<WalletBooks::Payment> parents;
    for (const Input& input : payment.inputs) {
        const PaymentFacts* const parent = books_.graph().find(input.previous.transaction);
        if (books_.status_of(parent) == PaymentStatus::waiting) parents.push_back(parent);
    }
    ChangeSet changes{.made =
                          facts_of(payment, std::move(spent), books_.next_height(), source_.now)};
    for (const PaymentFacts* ancestor : books_.with_ancestors(std::move(parents))) {
        PaymentFacts& kept = changes.payments.emplace_back(*ancestor);
        if (std::exchange(kept.is_abandoned, false)) kept.offered_at = source_.now;
    }
    return changes;
}

Result<ChangeSet> UserWallet::abandon(const TransactionId& payment) const {
    const auto refusal = [](std::string_view why) { return unexpected{input_error(phrase(why))}; };
    const PaymentFacts* const first = books_.graph().find(payment);
    if (!books_.item_of(first)) return refusal(phrase_id("the wallet has no payment of this id"));
    const PaymentStatus status = books_.status_of(first);
    if (status == PaymentStatus::confirmed || first->transaction.is_coinbase())
        return refusal(phrase_id("the payment is confirmed, or a reward: it cannot be abandoned"));
    if (status == PaymentStatus::abandoned)
        return refusal(phrase_id("the payment was abandoned already"));
    if (has_unread_blocks(source_.state)) return refusal(to_text(SendError::scanning));
    if (source_.is_on_its_way(*first)) {
        return refusal(phrase_id(
            "the payment waits for a block in a mempool, so it cannot be abandoned for two weeks; "
            "speed it up with 'bezant wallet bump' or bumppayment"));
    }
    // Nothing tells since when a missing coin is gone, so exclusion_of must count from now.
    const bool lacks_coin =
        status == PaymentStatus::waiting &&
        !std::ranges::all_of(first->transaction.inputs,
                             [&](const Input& input) { return books_.exists(input.previous); });
    ChangeSet changes{.payments = {*first}};
    std::set<TransactionId> listed{payment};
    for (std::size_t next = 0; next < changes.payments.size(); ++next) {
        changes.payments[next].is_abandoned = true;
        if (lacks_coin)
            changes.payments[next].seen_height =
                std::max(changes.payments[next].seen_height, books_.next_height());
        for (std::uint32_t i = 0; i < changes.payments[next].transaction.outputs.size(); ++i)
            for (const PaymentFacts* child :
                 books_.graph().spenders(changes.payments[next].coin_at(i)))
                if (listed.insert(child->id).second) changes.payments.push_back(*child);
    }
    return changes;
}

}  // namespace bezant
