// SPDX-License-Identifier: Apache-2.0
// Decides whether and how an order is paid. `pay` first looks for an earlier payment of the order
// (`made_before`). If there is none, it checks the order, chooses coins (`quote`), and signs.
// An order's `requested` is the amount of a one-time request that may be paid in parts, else 0.
#include <algorithm>

#include "core/crypto/hash.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/books/node_policy.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/user_wallet.hpp"
#include "wallet/books/vouchers/voucher_addresses.hpp"

namespace bezant {

bool has_expired(const PaymentFacts& payment, Time now) {
    return now >= payment.offered_at + pool_time_max;
}

std::vector<WalletBooks::Payment> payments_to_offer(const WalletBooks& books, Time now) {
    std::vector<WalletBooks::Payment> payments = books.waiting();
    std::erase_if(payments, [&](const PaymentFacts* each) { return has_expired(*each, now); });
    return books.with_ancestors(std::move(payments));
}

/// Whether the order pays a one-time request, and all payments to its address count for it. With a
/// currency, that holds only for an address with a topic.
bool UserWallet::counts_earlier_payments(const SendOrder& order) const {
    return order.requested > Amount{} && once_->serves_one_request(order.payee_at(0));
}

/// A request can be paid in numbered instalments, each with its own order id. Unless the request is
/// paid in full, this gives the order the first unused number. Two devices that pay at once get the
/// same id, so the ledger confirms only one payment.
SendOrder UserWallet::as_next_instalment(SendOrder order) const {
    if (order.requested == Amount{} || !order.payee_at(0).has_topic() ||
        paid_to(order.payee_at(0)).sum >= order.requested)
        return order;
    std::uint32_t& number = order.purposes.front().instalment;
    while (books_.payment_with(id_of_request(order.payee_at(0), number)) != nullptr) ++number;
    return order;
}

Result<std::optional<Receipt>, SendError> UserWallet::made_before(const SendOrder& order) const {
    auto known = once_->made_before(as_next_instalment(order));
    const bool is_unpaid = known && !known->has_value();
    const bool is_paid_by_other_order = !known && known.error() == SendError::request_is_paid;
    if (!is_unpaid && !is_paid_by_other_order) return known;
    // If the order's request is paid in full, its newest payment counts as this order's payment.
    // If another order has used the request's id, the amounts must match, too.
    if (counts_earlier_payments(order)) {
        const auto [sum, newest] = paid_to(order.payee_at(0));
        const Amount amount = order.outputs.front().amount;
        const bool is_paid_in_full = newest && sum >= order.requested;
        if (is_paid_in_full && (is_unpaid || sum == amount || newest->paid == amount))
            return newest;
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
    // Of waiting payments that conflict, also through ancestors, only one can be confirmed. So a
    // payment counts only if it can reserve its coins and order ids in `spenders`.
    std::map<OutPoint, const PaymentFacts*> spenders;
    const auto try_reserve_claims = [&](const PaymentFacts* payment) {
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
    // The wallet may be its own payee. Change to the lasting key does not count then.
    const auto outputs_to_payee = [&](const PaymentFacts* payment) {
        std::vector<std::size_t> places;
        for (std::size_t i = 0; i < payment->transaction.outputs.size(); ++i) {
            const Output& output = payment->transaction.outputs[i];
            if (output.owner == payee.owner && output.amount > Amount{} &&
                only.value_or(output.amount) == output.amount &&
                address_paid_by(payment->transaction, i) == payee &&
                (!is_ours(output, keyring_) || books_.income_at(payment, i)))
                places.push_back(i);
        }
        return places;
    };
    std::vector<WalletBooks::Payment> payments;
    for (const PaymentFacts* payment : books_.own_payments())
        if (!outputs_to_payee(payment).empty()) payments.push_back(payment);
    books_.sort_newest_first(payments);
    for (const PaymentFacts* payment : payments) {
        if (has_failed(books_.status_of(payment)) || !try_reserve_claims(payment)) continue;
        for (const std::size_t at : outputs_to_payee(payment)) {
            const Amount amount = payment->transaction.outputs[at].amount;
            // A refund pays this wallet, with a topic that is derived from the output's order id.
            const std::vector<OrderId> ids = ids_after(payment->transaction, at);
            Amount refunded;
            if (!ids.empty())
                refunded = books_.received_by(address_for(refund_topic(ids.front())),
                                              /*confirmations=*/1, /*with_immature=*/false);
            add(paid.sum, checked_subtract(amount, refunded).value_or(Amount{}));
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
    const bool is_single_request = order.requested > Amount{};
    order.requested = {};  // so that `made_before` ignores other orders' payments to the request
    if (const auto own = made_before(order).value_or(std::nullopt))
        return EarlierPayment{.receipt = *own, .is_of_order = true};
    if (may_repeat) return std::nullopt;
    const Amount amount = order.outputs.front().amount;
    const auto other =
        paid_to(order.payee_at(0), is_single_request ? std::nullopt : std::optional{amount}).newest;
    if (!other) return std::nullopt;
    return EarlierPayment{.receipt = *other, .is_of_order = false};
}

// Seeds coin selection. The same order in the same state gets the same coins, so the quoted fee is
// the one paid. The seed includes a change key beyond the gap limit, which nobody else has seen, so
// observers cannot repeat the selection.
Random UserWallet::random_for(const SendOrder& order) const {
    const keys::BranchKeys& change = keyring_.keys().back();
    const std::size_t unseen_index =
        std::max(change.used, change.issued) + keyring_.gap_limit(keys::KeyBranch::change);
    Sha256 hasher;
    if (!change.keys.empty())
        hasher.update(change.keys[std::min(unseen_index, change.keys.size() - 1)].view());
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
    const SendOrder numbered = as_next_instalment(order);
    const auto attempts = once_->attempts_at(numbered);
    if (!attempts) return unexpected{attempts.error()};
    std::optional<Amount> still_owed;
    if (counts_earlier_payments(order)) {
        const Amount paid = paid_to(order.payee_at(0)).sum;
        if (paid >= order.requested) return unexpected{SendError::above_request};
        if (paid > Amount{}) still_owed = Amount{order.requested.value - paid.value};
    }
    // Refuse to repeat an abandoned payment that a mempool holds again (`revived`): both could be
    // confirmed. An order that names its id is exempt, as the ledger confirms that id only once.
    const auto is_repeated = [&](const PaymentFacts* payment) {
        const bool spends_own_coins = concerns({}, payment->spent, keyring_);
        return spends_own_coins && repeats(order, *payment);
    };
    if (!order.purpose_at(0).id && std::ranges::any_of(books_.revived(), is_repeated))
        return unexpected{SendError::cannot_exclude};
    auto plan = plan_order(numbered, books_, *once_, *attempts, random_for(order));
    if (plan && still_owed && plan->paid > *still_owed) return unexpected{SendError::above_request};
    const auto is_dust = [&](const Output& output) {
        // If the fee comes out of the amount, only the plan knows what the payees get.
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

// The waiting ancestors are stored, too, because another device may have made them. An abandoned
// ancestor is offered to mempools again.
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
    const PaymentFacts* const facts = books_.graph().find(payment);
    if (!books_.item_of(facts)) return refusal(phrase_id("the wallet has no payment of this id"));
    const PaymentStatus status = books_.status_of(facts);
    if (status == PaymentStatus::confirmed || facts->transaction.is_coinbase())
        return refusal(phrase_id("the payment is confirmed, or a reward: it cannot be abandoned"));
    if (status == PaymentStatus::abandoned)
        return refusal(phrase_id("the payment was abandoned already"));
    if (has_unread_blocks(source_.state)) return refusal(to_text(SendError::scanning));
    if (source_.is_on_its_way(*facts)) {
        return refusal(phrase_id(
            "the payment waits for a block in a mempool, so it cannot be abandoned for two weeks; "
            "speed it up with 'bezant wallet bump' or bumppayment"));
    }
    // A repeat must conflict with this payment, unless one of its coins has been missing for many
    // blocks (exclusion.hpp). On a mined network, if no block spends that coin, those blocks count
    // from `seen_height`. The coin may have vanished just now, so the loop raises that height.
    const bool lacks_coin =
        status == PaymentStatus::waiting &&
        !std::ranges::all_of(facts->transaction.inputs,
                             [&](const Input& input) { return books_.exists(input.previous); });
    // Abandon the payment and, breadth first, all its descendants.
    ChangeSet changes{.payments = {*facts}};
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
