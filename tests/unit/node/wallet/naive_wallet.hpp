// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "core/ledger/block.hpp"
#include "wallet/books/wallet_books.hpp"

namespace bezant::node {

using Owners = std::set<PublicKeyHash>;
using Ids = std::set<TransactionId>;

inline Owners owners_of(const keys::AccountKeys& keys) {
    Owners owners;
    for (const keys::BranchKeys& branch : keys)
        for (const PublicKey& key : branch.keys) owners.insert(public_key_hash(key));
    return owners;
}

/// What a wallet should show, as a plain function of all blocks, the transactions that it knows,
/// the pool and what was given up: the slow and obvious twin of WalletBooks.
class NaiveWallet {
public:
    struct Inputs {
        std::vector<const Block*> chain;
        Owners owners;
        std::uint32_t maturity = 0;
        std::map<TransactionId, Transaction> known{};  ///< beside those of the chain
        Ids pool{};
        Ids given_up{};
    };

    explicit NaiveWallet(Inputs inputs) : in_(std::move(inputs)) {
        for (std::uint32_t height = 0; height < in_.chain.size(); ++height) {
            for (const Transaction& transaction : in_.chain[height]->transactions) {
                const TransactionId id = transaction_id(transaction);
                in_.known[id] = transaction;
                heights_[id] = height;
                order_.push_back(id);
                for (const Input& input : transaction.inputs) spent_.insert(input.previous);
            }
        }
        find_waiting();
    }

    [[nodiscard]] PaymentStatus status_of(const TransactionId& id) const {
        if (heights_.contains(id)) return PaymentStatus::confirmed;
        if (is_abandoned(id)) return PaymentStatus::abandoned;
        return waiting_.contains(id) ? PaymentStatus::waiting : PaymentStatus::lost;
    }
    [[nodiscard]] std::uint32_t confirmations_of(const TransactionId& id) const {
        return heights_.contains(id)
                   ? static_cast<std::uint32_t>(in_.chain.size()) - heights_.at(id)
                   : 0;
    }
    [[nodiscard]] bool is_spent(const OutPoint& coin) const { return spent_.contains(coin); }

    [[nodiscard]] bool pays_with_ours(const Transaction& transaction) const {
        return !transaction.is_coinbase() &&
               std::ranges::any_of(transaction.inputs,
                                   [&](const Input& input) { return is_ours(input); });
    }
    [[nodiscard]] bool concerns(const Transaction& transaction) const {
        return pays_with_ours(transaction) ||
               std::ranges::any_of(transaction.outputs, [&](const Output& output) {
                   return in_.owners.contains(output.owner);
               });
    }
    /// The confirmed payments of the wallet, newest first.
    [[nodiscard]] std::vector<TransactionId> confirmed() const {
        std::vector<TransactionId> ids(order_.rbegin(), order_.rend());
        std::erase_if(ids, [&](const TransactionId& id) { return !concerns(in_.known.at(id)); });
        return ids;
    }

    /// All coins of the wallet that count, spent or not. None is marked as usable.
    [[nodiscard]] std::vector<UnspentCoin> all_coins() const {
        std::vector<UnspentCoin> coins;
        for (const auto& [id, transaction] : in_.known) {
            if (!counts(id)) continue;
            const std::uint32_t confirmations = confirmations_of(id);
            const bool is_reward = transaction.is_coinbase() && heights_.at(id) > 0;
            for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i) {
                if (!in_.owners.contains(transaction.outputs[i].owner)) continue;
                coins.push_back({.outpoint = {id, i},
                                 .output = transaction.outputs[i],
                                 .confirmations = confirmations,
                                 .is_mature = !is_reward || confirmations >= in_.maturity,
                                 .is_reserved = reserved_.contains({id, i}),
                                 .is_change = confirmations == 0 && is_trusted(id)});
            }
        }
        return coins;
    }
    [[nodiscard]] std::vector<UnspentCoin> unspent() const {
        std::vector<UnspentCoin> coins = all_coins();
        std::erase_if(coins, [&](const UnspentCoin& coin) { return is_spent(coin.outpoint); });
        return coins;
    }
    [[nodiscard]] WalletBalance balance() const {
        WalletBalance balance;
        for (const UnspentCoin& coin : unspent()) {
            Amount& waiting = coin.is_change ? balance.waiting_change : balance.waiting_incoming;
            Amount& confirmed = coin.is_mature ? balance.spendable : balance.immature;
            if (!coin.is_reserved)
                (coin.confirmations == 0 ? waiting : confirmed).value += coin.output.amount.value;
        }
        return balance;
    }

private:
    [[nodiscard]] bool is_ours(const Input& input) const {
        return in_.owners.contains(public_key_hash(input.public_key));
    }
    [[nodiscard]] bool is_abandoned(const TransactionId& id) const {
        return in_.given_up.contains(id) && !in_.pool.contains(id);
    }

    /// Adds the payments whose coins exist or are of an unknown payment, until there are no more.
    void find_waiting() {
        const auto exists = [&](const Input& input) {
            const TransactionId& parent = input.previous.transaction;
            return waiting_.contains(parent) || !in_.known.contains(parent) ||
                   (heights_.contains(parent) && !is_spent(input.previous));
        };
        for (std::size_t before = SIZE_MAX; before != waiting_.size();) {
            before = waiting_.size();
            for (const auto& [id, transaction] : in_.known) {
                if (status_of(id) != PaymentStatus::lost || transaction.is_coinbase() ||
                    !std::ranges::all_of(transaction.inputs, exists))
                    continue;
                waiting_.insert(id);
                for (const Input& input : transaction.inputs) reserved_.insert(input.previous);
            }
        }
    }

    /// Whether an input of this payment, or of a waiting ancestor, passes a test.
    template <class Test>
    [[nodiscard]] bool has_input(const TransactionId& id, const Test& test) const {
        Ids family{id};
        for (std::vector<TransactionId> next{id}; !next.empty();) {
            const Transaction& transaction = in_.known.at(next.back());
            next.pop_back();
            for (const Input& input : transaction.inputs) {
                if (test(input)) return true;
                const TransactionId& parent = input.previous.transaction;
                if (waiting_.contains(parent) && family.insert(parent).second)
                    next.push_back(parent);
            }
        }
        return false;
    }
    [[nodiscard]] bool is_trusted(const TransactionId& id) const {
        return !has_input(id, [&](const Input& input) { return !is_ours(input); });
    }
    [[nodiscard]] bool counts(const TransactionId& id) const {
        if (!waiting_.contains(id)) return heights_.contains(id);
        const auto is_contested = [&](const Input& input) {
            return reserved_.count(input.previous) > 1;
        };
        return in_.pool.contains(id) ||
               (pays_with_ours(in_.known.at(id)) && !has_input(id, is_contested));
    }

    Inputs in_;
    std::map<TransactionId, std::uint32_t> heights_;
    std::vector<TransactionId> order_;
    std::set<OutPoint> spent_;
    Ids waiting_;
    std::multiset<OutPoint> reserved_;
};

}  // namespace bezant::node
