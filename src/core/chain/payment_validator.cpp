// SPDX-License-Identifier: Apache-2.0
#include "core/chain/payment_validator.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/rules/sound_payment.hpp"
#include "core/rules/transaction_format.hpp"
#include "core/rules/transaction_rules.hpp"

namespace bezant {

Result<Amount, Rejection> PaymentValidator::check(TransactionIndex payment, Height height,
                                                  const IndexedCoins& coins) {
    const TransactionFact& fact = facts_.transactions[payment];
    if (!fact.fee) {
        if (auto format = check_payment_format(fact.transaction, parameters_, supply_max_); !format)
            return unexpected{std::move(format).error()};
    }
    if (auto unused = check_ids(fact, coins); !unused) return unexpected{std::move(unused).error()};
    auto fee = check_payment(fact.transaction, find_coins(fact, coins), height, fact.fee,
                             parameters_, signatures_);
    if (fee && !fact.fee) facts_.transactions.set_fee(payment, *fee);
    return fee;
}

std::optional<Amount> PaymentValidator::fee_if_confirmable(TransactionIndex payment,
                                                           BlockIndex tip) {
    const TransactionFact& fact = facts_.transactions[payment];
    if (!fact.fee || fact.confirmable_on == tip) return fact.fee;
    const CoinsAtTip at_tip = facts_.coins_at(tip);
    if (at_tip.at(fact.creates.front()).state != CoinState::unknown || !check_ids(fact, at_tip))
        return std::nullopt;
    const std::span<const CoinLookup> coins = find_coins(fact, at_tip);
    // Many payments spend coins of the pool. Nobody needs the words of their rejection.
    if (std::ranges::find(coins, CoinState::unknown, &CoinLookup::state) != coins.end() ||
        !check_payment(fact.transaction, coins, next(facts_.blocks[tip].height), fact.fee,
                       parameters_, signatures_))
        return std::nullopt;
    facts_.transactions.set_confirmable_on(payment, tip);
    return fact.fee;
}

void PaymentValidator::set_fees(std::span<const TransactionIndex> transactions,
                                PaymentChecks& checks) {
    std::vector<PaymentCheck> unchecked;
    std::vector<TransactionIndex> payments;
    for (const TransactionIndex index : transactions) {
        auto check = check_for(index);
        if (!check) continue;
        unchecked.push_back(*std::move(check));
        payments.push_back(index);
    }
    if (unchecked.empty()) return;
    checks.check_all(unchecked);
    for (std::size_t i = 0; i < unchecked.size(); ++i)
        if (unchecked[i].fee) facts_.transactions.set_fee(payments[i], *unchecked[i].fee);
}

void PaymentValidator::set_fee_of_own(TransactionIndex payment) {
    const auto check = check_for(payment);
    if (!check) return;
    const auto fee =
        fee_of_own(*check->payment, check->spent, parameters_, supply_max_, signatures_);
    if (fee) facts_.transactions.set_fee(payment, *fee);
}

/// Nothing for a coinbase, for a payment whose fee is set, and for one with an unknown coin.
std::optional<PaymentCheck> PaymentValidator::check_for(TransactionIndex payment) const {
    const TransactionFact& fact = facts_.transactions[payment];
    if (fact.fee || fact.transaction.is_coinbase()) return std::nullopt;
    PaymentCheck check{.payment = &fact.transaction, .spent = {}};
    check.spent.reserve(fact.spends.size());
    for (const CoinIndex coin : fact.spends) {
        const Output* output = facts_.coins.output(coin);
        if (output == nullptr) return std::nullopt;
        check.spent.push_back(*output);
    }
    return check;
}

Result<void, Rejection> PaymentValidator::check_ids(const TransactionFact& fact,
                                                    const IndexedCoins& coins) const {
    if (!parameters_.currency) return {};
    return check_ids_unused(fact.transaction, [&](std::uint32_t output) {
        return coins.at(fact.creates[output]).state != CoinState::unknown;
    });
}

/// Returns the states of the coins that the payment spends. They are valid until the next call.
std::span<const CoinLookup> PaymentValidator::find_coins(const TransactionFact& fact,
                                                         const IndexedCoins& coins) {
    found_.clear();
    for (const CoinIndex coin : fact.spends) found_.push_back(coins.at(coin));
    return found_;
}

}  // namespace bezant
