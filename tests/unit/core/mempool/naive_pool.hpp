// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/chain/signature_memo.hpp"
#include "core/ledger/codec.hpp"
#include "tests/support/chain_builder.hpp"
#include "tests/support/payment_on_coins.hpp"

namespace bezant::test {

/// The slow, obvious form of a pool that is never full: a list of payments, each of which is valid
/// on the coins after the tip and the payments before it. All are checked again each time.
class NaivePool {
public:
    /// A new payment may have `package_max` ancestors, and each of these `package_max` descendants.
    /// Both numbers include the payment itself.
    NaivePool(const ChainBuilder& builder, std::size_t package_max)
        : builder_(builder), package_max_(package_max) {}

    [[nodiscard]] const std::vector<Transaction>& payments() const { return payments_; }
    [[nodiscard]] std::size_t bytes() const {
        std::size_t sum = 0;
        for (const Transaction& payment : payments_) sum += encoded(payment).size();
        return sum;
    }

    /// Adds a payment, and returns its fee if it is accepted.
    std::optional<Amount> add(const Transaction& payment, std::size_t tip) {
        return makes_long_chain(payment) ? std::nullopt : bring_back(payment, tip);
    }

    /// Moves to another tip. Payments of disconnected blocks, the oldest first, come before others.
    void follow(std::vector<Transaction> returned, std::size_t tip) {
        returned.insert(returned.end(), payments_.begin(), payments_.end());
        payments_.clear();
        for (const Transaction& payment : returned) bring_back(payment, tip);
    }

private:
    std::optional<Amount> bring_back(const Transaction& payment, std::size_t tip) {
        const Height height = next(builder_[tip].height);
        CoinMap coins = builder_[tip].coins;
        for (const Transaction& held : payments_) apply(coins, held, height);
        const auto effect =
            test::check_on_coins(payment, height, coins, builder_.parameters(), signatures_);
        if (!effect) return std::nullopt;
        payments_.push_back(payment);
        return *effect;
    }

    /// Parents come before their children.
    [[nodiscard]] bool makes_long_chain(const Transaction& newcomer) const {
        std::vector<Transaction> all = payments_;
        all.push_back(newcomer);
        std::map<TransactionId, std::set<TransactionId>> ancestors_of;  // itself included
        for (const Transaction& payment : all) {
            const TransactionId id = transaction_id(payment);
            std::set<TransactionId> ancestors{id};
            for (const Input& input : payment.inputs)
                ancestors.merge(std::set{ancestors_of[input.previous.transaction]});
            ancestors_of[id] = std::move(ancestors);
        }
        const std::set<TransactionId>& ancestors = ancestors_of[transaction_id(newcomer)];
        return ancestors.size() > package_max_ ||
               std::ranges::any_of(ancestors, [&](const TransactionId& ancestor) {
                   return std::ranges::count_if(ancestors_of, [&](const auto& payment) {
                              return payment.second.contains(ancestor);
                          }) > static_cast<std::ptrdiff_t>(package_max_);
               });
    }

    static void apply(CoinMap& coins, const Transaction& payment, Height height) {
        for (const Input& input : payment.inputs) coins.spend(input.previous);
        coins.add_outputs(payment, height, false);
    }

    const ChainBuilder& builder_;
    std::size_t package_max_;
    DirectVerifier verifier_;
    SignatureMemo signatures_{verifier_};
    std::vector<Transaction> payments_;
};

}  // namespace bezant::test
