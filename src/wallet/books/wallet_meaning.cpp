// SPDX-License-Identifier: Apache-2.0
#include "wallet/books/wallet_meaning.hpp"

#include <algorithm>
#include <array>

namespace bezant {

namespace {

/// Returns the coins of a payment's inputs. An unknown amount (0) is looked up in the parent.
std::vector<Output> coins_spent_by(const PaymentFacts& facts, const PaymentGraph& graph) {
    std::vector<Output> spent = facts.spent;
    for (std::size_t i = 0; i < spent.size(); ++i) {
        const auto& [id, index] = facts.transaction.inputs[i].previous;
        const PaymentFacts* parent = spent[i].amount == Amount{} ? graph.find(id) : nullptr;
        if (const Output* coin = parent == nullptr ? nullptr : parent->output(index))
            spent[i] = *coin;
    }
    return spent;
}

}  // namespace

std::string_view to_text(PaymentStatus status) {
    constexpr std::array names{"confirmed", "waiting", "lost", "abandoned"};
    return names.at(static_cast<std::size_t>(status));
}

// Records keep an own address under its owner's hash, with the second half replaced by the topic,
// if any. This undoes that. Only the wallet's first key (the lasting key) has topics.
Address address_of_record(const PublicKeyHash& key, const keys::Keyring& keyring) {
    const Address with_topic{public_key_hash(lasting_key_of(keyring)),
                             PaymentTopic::from(key.view().last<PaymentTopic::size_bytes>())};
    return key != with_topic.owner && key == with_topic.key() ? with_topic : Address{key};
}

bool concerns(const Transaction& transaction, std::span<const Output> spent,
              const keys::Keyring& keyring) {
    const auto ours = [&](const Output& output) { return is_ours(output, keyring); };
    const auto is_own_coin = [&](const Output& coin) { return spends_ours(coin, keyring); };
    return std::ranges::any_of(spent, is_own_coin) ||
           std::ranges::any_of(transaction.outputs, ours);
}

// Detects possible spam. A coinbase with one output is exempt, because a reward may be tiny.
bool gives_only_crumbs(const PaymentFacts& payment, const keys::Keyring& keyring) {
    return !is_plain_reward(payment.transaction) && !concerns({}, payment.spent, keyring) &&
           std::ranges::none_of(payment.transaction.outputs, [&](const Output& output) {
               return !keys::is_crumb(output.amount) && is_ours(output, keyring);
           });
}

WalletPayment meaning_of(const PaymentFacts& facts, const PaymentGraph& graph,
                         const keys::Keyring& keyring) {
    const std::vector<Output> spent = coins_spent_by(facts, graph);
    const std::vector<Output>& outputs = facts.transaction.outputs;
    WalletPayment payment;
    payment.id = facts.id;
    payment.kind = spent.empty() ? PaymentKind::coinbase : PaymentKind::ours;
    for (const Output& coin : spent) {
        if (spends_ours(coin, keyring)) {
            add(payment.sent, coin.amount);
        } else {
            payment.kind = PaymentKind::others;
        }
    }
    Amount paid;
    for (const Output& output : outputs) {
        add(paid, output.amount);
        if (is_ours(output, keyring)) add(payment.received, output.amount);
    }
    if (payment.kind == PaymentKind::ours) {
        // If the amounts of some coins are unknown, they were at least enough.
        payment.sent = std::max(payment.sent, paid);
        payment.fee = Amount{payment.sent.value - paid.value};
    }
    const bool pays = payment.sent > Amount{};
    for (const Output& other : pays ? outputs : spent) {
        if (pays && other.amount == Amount{}) continue;  // such an output only carries data
        if (!keyring.path_of(other.owner) && payment.counterparts.size() < counterparts_max)
            payment.counterparts.push_back(other);
    }
    return payment;
}

void add(Amount& sum, Amount amount) {
    sum = checked_add(sum, amount).value_or(Amount{UINT64_MAX});
}

}  // namespace bezant
