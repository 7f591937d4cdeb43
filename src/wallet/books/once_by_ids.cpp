// SPDX-License-Identifier: Apache-2.0
// On a network with a currency, the ledger keeps an order from being paid twice: it confirms each
// order id once per payer, who is the key of the first input. So payments have this layout:
//   inputs:  a coin of the lasting key, then any others
//   outputs: for each payee the amount and then its references; last, change to the lasting key
// A payee's first reference has the order's own id. A second has that of a one-time request.
// `payment_of` finds an order's earlier payment by its ids, and `lay_out` builds a new one.
#include <algorithm>

#include "core/base/hex.hpp"
#include "core/rules/flood_price.hpp"
#include "wallet/books/once_rule.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant {

namespace {

/// Returns whether a payment has exactly the payees and amounts of an order, in any sequence. If
/// the order names an id for each payee, the ids must match, too. An order for the whole balance
/// matches any amount.
bool matches_order(const SendOrder& order, const Transaction& payment) {
    const bool has_row_ids = order.purpose_at(0).id.has_value();
    const auto row = [&](const Address& payee, Amount amount, const OrderId& id) {
        return std::tuple{payee, order.meaning == keys::AmountMeaning::all ? Amount{} : amount,
                          has_row_ids ? id : OrderId{}};
    };
    std::multiset<std::tuple<Address, Amount, OrderId>> wanted;
    std::multiset<std::tuple<Address, Amount, OrderId>> paid;
    for (std::size_t i = 0; i < order.outputs.size(); ++i)
        wanted.insert(
            row(order.payee_at(i), order.outputs[i].amount, references_of(order, i)[0].id));
    for (std::size_t i = 0; i < payment.outputs.size(); ++i) {
        const std::vector<OrderId> ids = ids_after(payment, i);
        if (!is_reference(payment, i) && !ids.empty())
            paid.insert(row(address_paid_by(payment, i), payment.outputs[i].amount, ids.front()));
    }
    // A payment of the whole balance has no change, so it must end with a reference.
    return paid == wanted && (order.meaning != keys::AmountMeaning::all ||
                              is_reference(payment, payment.outputs.size() - 1));
}

/// Visits up to two ids for each payee: the order's own, if it names one or has an idempotency key
/// to derive it from, and that of the one-time request that it pays.
void each_id(const SendOrder& order,
             const std::function<void(const OrderId&, bool is_of_request)>& visit) {
    for (std::size_t i = 0; i < order.outputs.size(); ++i) {
        const std::vector<Reference> references = references_of(order, i);
        if (order.purpose_at(i).id || !order.idempotency_key.empty())
            visit(references.front().id, /*is_of_request=*/false);
        if (references.size() > 1) visit(references.back().id, /*is_of_request=*/true);
    }
}

class OnceByIds final : public OnceRule {
public:
    using OnceRule::OnceRule;

    [[nodiscard]] Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const override {
        const auto found = payment_of(order);
        if (!found) return unexpected{found.error()};
        if (*found == nullptr) return std::nullopt;
        const Transaction& payment = (*found)->transaction;
        Receipt receipt{(*found)->id, {}, {}};
        for (std::size_t i = 0; i < payment.outputs.size(); ++i)
            if (!books_.is_change(*found, i)) add(receipt.paid, payment.outputs[i].amount);
        return receipt;
    }

    [[nodiscard]] const PaymentFacts* may_have_paid(const SendOrder& /*order*/) const override {
        return nullptr;  // order ids leave no doubt
    }

    [[nodiscard]] Result<std::set<TransactionId>, SendError> attempts_at(
        const SendOrder& order) const override {
        if (const auto known = payment_of(order); !known) return unexpected{known.error()};
        std::set<TransactionId> attempts;
        each_id(order, [&](const OrderId& id, bool /*is_of_request*/) {
            for (const PaymentFacts* payment : payments_using(id)) attempts.insert(payment->id);
        });
        return attempts;
    }

    // An address without a topic is reused for any purpose.
    [[nodiscard]] bool serves_one_request(const Address& payee) const override {
        return payee.has_topic();
    }

    // An order with a caller's idempotency key or its own id is no repeat of a failed payment just
    // because payee and amount are equal. The exception is an order for a one-time request that
    // may be paid in parts: `requested` is the amount of that request, and otherwise 0.
    [[nodiscard]] bool is_distinct(const SendOrder& order) const override {
        return order.requested == Amount{} && (order.has_named_key() || order.purpose_at(0).id);
    }

    // Whether the ledger cannot confirm both `failed` and the order's new payment: they share an id
    // (`is_attempt`), or a confirmed payment has used an id of `failed`. The books track an id as a
    // pseudo-coin that its payment spends.
    [[nodiscard]] bool is_excluded(const PaymentFacts& failed, bool is_attempt) const override {
        return is_attempt ||
               std::ranges::any_of(claims_of(failed.transaction), [&](const OutPoint& claim) {
                   return is_id_coin(claim) && books_.confirmed_spender(claim) != nullptr;
               });
    }

    // Adds the coins that the order's payment must spend. Each helper below says why.
    void add_coins(const SendOrder& order, std::vector<keys::SpentCoin>& coins) const override {
        if (order.meaning == keys::AmountMeaning::all) return;
        const Purpose first = order.purpose_at(0);
        if (first.instalment > 0 || is_kind(first.topic, TopicKind::refund))
            add_change_of_earlier_parts(first.topic, coins);
        add_change_of_last_entry(coins);
        add_aged_coins(order.outputs.size(), coins);
    }

    // Without a coin of the lasting key, the coins must first be swept to that key. The ledger
    // keeps ids apart by the key of the first input, so with another key an id protects nothing.
    [[nodiscard]] bool needs_sweep(const keys::CoinChoice& choice) const override {
        const PublicKeyHash lasting = first_owner();
        return std::ranges::none_of(choice.coins, [&](const keys::SpentCoin& coin) {
            return coin.output.owner == lasting;
        });
    }

    // Puts a coin of the lasting key first, and the change last, without a reference. An order
    // without an idempotency key gets an unused one, made of its first coin and the time.
    [[nodiscard]] Result<Decided<std::vector<Output>>, SendError> lay_out(
        keys::CoinChoice& choice, SendOrder order, Random /*random*/) const override {
        const PublicKeyHash lasting = first_owner();
        std::ranges::stable_partition(
            choice.coins, [&](const auto& coin) { return coin.output.owner == lasting; });
        const OutPoint& first = choice.coins.front().coin;
        for (std::int64_t time = source.now.microseconds; order.idempotency_key.empty(); ++time) {
            order.idempotency_key = std::string{random_key_prefix} +
                                    to_hex(first.transaction.view()) + ':' +
                                    std::to_string(first.index) + ':' + std::to_string(time);
            if (!payments_using(id_of_key(order.idempotency_key, 0)).empty())
                order.idempotency_key.clear();
        }
        std::vector<Output> outputs;
        for (std::size_t i = 0; i < order.outputs.size(); ++i) {
            outputs.push_back(order.outputs[i]);
            if (order.meaning != keys::AmountMeaning::paid) outputs.back().amount = choice.paid;
            for (const Reference& each : references_of(order, i))
                outputs.push_back(output_of(each));
        }
        if (choice.change > Amount{}) outputs.push_back({choice.change, lasting});
        return Decided<std::vector<Output>>{std::move(outputs)};
    }

    // The ids are in the payment itself, so the wallet needs no record.
    void record(const SendOrder& /*order*/, const Receipt& /*receipt*/,
                WalletRecords& /*changes*/) const override {}

private:
    [[nodiscard]] PaymentGraph::Payments payments_using(const OrderId& id) const {
        return books_.graph().spenders(id_coin_of(lasting_key_of(keyring_), id));
    }

    /// Finds the payment of an order from the chain and the mempool alone. Returns null if none of
    /// the order's ids is in use. Paying is then safe: if an earlier payment has failed or is
    /// unknown here, the ledger confirms only one of the two. Fails if an id is in use for
    /// something else.
    [[nodiscard]] Result<const PaymentFacts*, SendError> payment_of(const SendOrder& order) const {
        const PaymentFacts* with_own_id = nullptr;
        const PaymentFacts* with_request_id = nullptr;
        each_id(order, [&](const OrderId& id, bool is_of_request) {
            const PaymentFacts*& found = is_of_request ? with_request_id : with_own_id;
            if (found == nullptr) found = books_.payment_with(id);
        });
        if (with_own_id != nullptr) {
            if (matches_order(order, with_own_id->transaction)) return with_own_id;
            return unexpected{SendError::key_of_another};
        }
        if (with_request_id == nullptr || matches_order(order, with_request_id->transaction))
            return with_request_id;
        return unexpected{SendError::request_is_paid};
    }

    /// Follows a payment's change through the payments that spend it, and returns the spendable
    /// coin at the end. Returns nothing if there is none, as when one of them had no change.
    [[nodiscard]] std::optional<keys::SpentCoin> latest_change_of(
        const PaymentFacts* payment) const {
        while (true) {
            const std::size_t last = payment->transaction.outputs.size() - 1;
            if (!books_.is_change(payment, last)) return std::nullopt;
            const keys::SpentCoin change{payment->coin_at(last),
                                         payment->transaction.outputs[last]};
            if (books_.is_usable(change.coin)) return change;
            const auto spenders = books_.graph().spenders(change.coin);
            const auto next = std::ranges::find_if(spenders, [&](const PaymentFacts* each) {
                return !has_failed(books_.status_of(each));
            });
            if (next == spenders.end()) return std::nullopt;
            payment = *next;
        }
    }

    void add_latest_change_of(const PaymentFacts* payment,
                              std::vector<keys::SpentCoin>& coins) const {
        const auto change = latest_change_of(payment);
        if (change && std::ranges::count(coins, change->coin, &keys::SpentCoin::coin) == 0)
            coins.push_back(*change);
    }

    /// Chains a treasurer's payments: from her first register entry on, each spends the change of
    /// the one before. A payment that overlooks a newer entry is then a double spend. So is an
    /// undone payment, once another has been made in its place.
    void add_change_of_last_entry(std::vector<keys::SpentCoin>& coins) const {
        std::vector<WalletBooks::Payment> entries{books_.entry_payments().begin(),
                                                  books_.entry_payments().end()};
        books_.sort_newest_first(entries);
        const auto last = std::ranges::find_if(
            entries, [&](const PaymentFacts* each) { return !has_failed(books_.status_of(each)); });
        if (last != entries.end()) add_latest_change_of(*last, coins);
    }

    /// Makes an instalment or refund spend the change of the earlier ones, because its amount
    /// depends on theirs. Otherwise a forced handover could undo all parts, the first could be paid
    /// again with a larger amount, and the later one, which has its own id, could still confirm.
    void add_change_of_earlier_parts(const PaymentTopic& topic,
                                     std::vector<keys::SpentCoin>& coins) const {
        for (const PaymentFacts* earlier : books_.own_payments()) {
            if (address_paid_by(earlier->transaction, 0).topic != topic ||
                has_failed(books_.status_of(earlier)))
                continue;
            add_latest_change_of(earlier, coins);
        }
        std::ranges::sort(coins, {}, &keys::SpentCoin::coin);
    }

    /// During a flood of free payments, signers hold a payment back until its coins have enough
    /// *worth*, which is value times age (core/rules/flood_price.hpp). This adds the coins of most
    /// worth until they reach that price: at most 20, of the 100 largest.
    void add_aged_coins(std::size_t payees, std::vector<keys::SpentCoin>& coins) const {
        constexpr std::size_t searched_max = 100;
        constexpr std::size_t added_max = 20;
        std::vector<std::pair<Wide, keys::SpentCoin>> by_worth;
        for (const keys::SpentCoin& coin : books_.free_coins()) {
            if (by_worth.size() == searched_max) break;
            if (std::ranges::count(coins, coin.coin, &keys::SpentCoin::coin) == 0)
                by_worth.emplace_back(books_.worth_at(coin.coin, source.now), coin);
        }
        std::ranges::stable_sort(by_worth, std::greater{},
                                 [](const auto& each) { return each.first; });
        const Wide price = price_of(disk_weight(payees + 1, references_in_a_row_max * payees));
        Wide worth = 0;
        for (std::size_t i = 0; i < std::min(by_worth.size(), added_max) && worth < price; ++i) {
            worth += by_worth[i].first;
            coins.push_back(by_worth[i].second);
        }
    }
};

}  // namespace

std::shared_ptr<const OnceRule> once_by_ids(WalletBooks& books, const keys::Keyring& keyring,
                                            const WalletRecords& records, SourceFacts source) {
    return std::make_shared<OnceByIds>(books, keyring, records, std::move(source));
}

}  // namespace bezant
