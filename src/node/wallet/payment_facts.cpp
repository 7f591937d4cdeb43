// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/payment_facts.hpp"

#include <algorithm>
#include <utility>

namespace bezant::node {

namespace {

/// Each member takes the minimum, the maximum or the union, so the order of merging is irrelevant.
void merge_into(PaymentFacts& known, const PaymentFacts& more) {
    if (known.transaction != more.transaction &&
        full_transaction_id(more.transaction) < full_transaction_id(known.transaction))
        known.transaction = more.transaction;  // it has other signatures
    for (std::size_t i = 0; i < known.spent.size(); ++i)
        known.spent[i].amount = std::max(known.spent[i].amount, more.spent[i].amount);
    known.sightings.insert(more.sightings.begin(), more.sightings.end());
    known.seen_at = std::min(known.seen_at, more.seen_at);
    known.seen_height = std::min(known.seen_height, more.seen_height);
    known.offered_at = std::max(known.offered_at, more.offered_at);
    known.is_given_up = known.is_given_up || more.is_given_up;
}

}  // namespace

PaymentFacts facts_of(Transaction transaction, std::vector<Output> spent, Height height, Time now) {
    if (spent.empty() && !transaction.is_coinbase()) {
        for (const Input& input : transaction.inputs)
            spent.push_back({.amount = {}, .owner = public_key_hash(input.public_key)});
    }
    const TransactionId id = transaction_id(transaction);
    return {.id = id,
            .transaction = std::move(transaction),
            .spent = std::move(spent),
            .seen_at = now,
            .seen_height = height,
            .offered_at = now};
}

const PaymentFacts* PaymentGraph::add(PaymentFacts facts) {
    const auto [entry, is_new] = payments_.try_emplace(facts.id);
    PaymentFacts& known = entry->second;
    for (const Sighting& sighting : facts.sightings)
        if (!known.sightings.contains(sighting)) seen_[sighting.block].push_back(&known);
    if (!is_new) {
        const PaymentFacts before = known;
        merge_into(known, facts);
        return known == before ? nullptr : &known;
    }
    known = std::move(facts);
    if (known.transaction.is_coinbase()) return &known;
    for (const Input& input : known.transaction.inputs) spenders_[input.previous].push_back(&known);
    return &known;
}

const PaymentFacts* PaymentGraph::find(const TransactionId& id) const {
    const auto found = payments_.find(id);
    return found == payments_.end() ? nullptr : &found->second;
}

PaymentGraph::Payments PaymentGraph::spenders(const OutPoint& coin) const {
    const auto found = spenders_.find(coin);
    return found == spenders_.end() ? Payments{} : found->second;
}

bool PaymentGraph::has_child(const TransactionId& id) const {
    const auto first = spenders_.lower_bound({id, 0});
    return first != spenders_.end() && first->first.transaction == id;
}

PaymentGraph::Payments PaymentGraph::seen_in(const BlockHash& block) const {
    const auto found = seen_.find(block);
    return found == seen_.end() ? Payments{} : found->second;
}

}  // namespace bezant::node
