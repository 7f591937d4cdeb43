// SPDX-License-Identifier: Apache-2.0
// Stores what a wallet has learned of each transaction, indexed by id, claim and place in a block.
// An *excerpt* is a transaction of which only some outputs are kept. A *reference* is an output of
// amount 0 with an order id. A *claim* is a spent coin or a used id; a chain has each only once.
#include "wallet/books/payment_facts.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace bezant {

namespace {

/// Each member takes the minimum, the maximum or the union, so the order of merging is irrelevant.
void merge_into(PaymentFacts& known, const PaymentFacts& more) {
    if (known.transaction != more.transaction &&
        full_transaction_id(more.transaction) < full_transaction_id(known.transaction))
        known.transaction = more.transaction;  // one id, other signatures: the lower full id wins
    // An unknown amount is 0, so the maximum keeps the known one.
    for (std::size_t i = 0; i < known.spent.size(); ++i)
        known.spent[i].amount = std::max(known.spent[i].amount, more.spent[i].amount);
    // A loop, because newer versions of Boost find the insertion of a range ambiguous here.
    for (const Sighting& sighting : more.sightings) known.sightings.insert(sighting);
    known.seen_at = std::min(known.seen_at, more.seen_at);
    known.seen_height = std::min(known.seen_height, more.seen_height);
    known.offered_at = std::max(known.offered_at, more.offered_at);
    known.is_abandoned = known.is_abandoned || more.is_abandoned;
}

bool is_earlier(const PaymentGraph::Position& left, const PaymentGraph::Position& right) {
    return std::tie(left.height, left.position, left.payment->id) <
           std::tie(right.height, right.position, right.payment->id);
}

}  // namespace

const Output* PaymentFacts::output(std::uint32_t index) const {
    std::size_t at = index;
    if (is_excerpt()) {
        const auto found = std::ranges::lower_bound(output_indexes, index);
        if (found == output_indexes.end() || *found != index) return nullptr;
        at = static_cast<std::size_t>(found - output_indexes.begin());
    }
    return at < transaction.outputs.size() ? &transaction.outputs[at] : nullptr;
}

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

std::vector<OutPoint> claims_of(const Transaction& transaction) {
    std::vector<OutPoint> claims;
    if (transaction.is_coinbase()) return claims;
    claims.reserve(transaction.inputs.size());
    for (const Input& input : transaction.inputs) claims.push_back(input.previous);
    // A used order id is a pseudo-coin, made of payer and id, so no transaction id is passed.
    for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i)
        if (is_reference(transaction, i)) claims.push_back(coin_created_by(transaction, {}, i));
    return claims;
}

std::vector<OrderId> ids_after(const Transaction& transaction, std::size_t output) {
    std::vector<OrderId> ids;
    for (std::size_t i = output + 1; i < transaction.outputs.size() && is_reference(transaction, i);
         ++i)
        ids.push_back(reference_in(transaction.outputs[i]).id);
    return ids;
}

const PaymentFacts* PaymentGraph::add(PaymentFacts facts) {
    const auto found = by_id_.find(facts.id);
    const bool is_new = found == by_id_.end();
    PaymentFacts& known = is_new ? payments_.emplace_back() : **found;
    known.id = facts.id;
    for (const Sighting& sighting : facts.sightings) {
        const Position position{sighting.height, sighting.position, &known};
        const auto next = std::ranges::lower_bound(seen_, position, is_earlier);
        if (next == seen_.end() || *next != position) seen_.insert(next, position);
    }
    if (!is_new) {
        const PaymentFacts before = known;
        merge_into(known, facts);
        return known == before ? nullptr : &known;
    }
    known = std::move(facts);
    by_id_.insert(&known);
    for (const OutPoint& claim : claims_of(known.transaction)) spenders_[claim].push_back(&known);
    return &known;
}

// A merge cannot clear `is_abandoned` or raise `seen_height`, so the user's decision is copied.
// Abandoning may raise that height, from which exclusion.cpp counts how long a coin is missing.
void copy_decision(const PaymentFacts& from, PaymentFacts& to) {
    to.is_abandoned = from.is_abandoned;
    to.offered_at = from.offered_at;
    if (from.is_abandoned) to.seen_height = from.seen_height;
}

const PaymentFacts* PaymentGraph::overrule(const PaymentFacts& facts) {
    add(facts);
    PaymentFacts& known = **by_id_.find(facts.id);
    copy_decision(facts, known);
    return &known;
}

bool PaymentGraph::add(std::span<const std::pair<TransactionId, Sighting>> sightings) {
    const std::ptrdiff_t known = std::ssize(seen_);
    if (seen_.empty()) seen_.reserve(sightings.size());
    for (const auto& [id, sighting] : sightings) {
        const auto found = by_id_.find(id);
        if (found == by_id_.end()) return false;
        (*found)->sightings.insert(sighting);
        seen_.push_back({sighting.height, sighting.position, *found});
    }
    if (sightings.empty()) return true;
    // Sort the new positions, merge them into the known ones, and drop duplicates.
    const auto order = [](const Position& one, const Position& other) {
        return is_earlier(one, other);
    };
    const auto added = seen_.begin() + known;
    std::sort(added, seen_.end(), order);
    const auto first = std::lower_bound(seen_.begin(), added, *added, order);
    std::inplace_merge(first, added, seen_.end(), order);
    seen_.erase(std::unique(first, seen_.end()), seen_.end());
    return true;
}

void PaymentGraph::truncate(std::size_t count) {
    Height lowest{UINT32_MAX};
    for (std::size_t at = count; at < payments_.size(); ++at) {
        const PaymentFacts& payment = payments_[at];
        by_id_.erase(payment.id);
        if (!payment.sightings.empty())
            lowest = std::min(lowest, payment.sightings.begin()->height);
        for (const OutPoint& claim : claims_of(payment.transaction)) {
            const auto found = spenders_.find(claim);
            if (found == spenders_.end()) continue;
            std::erase(found->second, &payment);
            if (found->second.empty()) spenders_.erase(found);
        }
    }
    const auto first = std::ranges::lower_bound(seen_, lowest, {}, &Position::height);
    const auto is_gone = [&](const Position& each) { return !by_id_.contains(each.payment->id); };
    seen_.erase(std::remove_if(first, seen_.end(), is_gone), seen_.end());
    while (payments_.size() > count) payments_.pop_back();
}

const PaymentFacts* PaymentGraph::find(const TransactionId& id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? nullptr : *found;
}

PaymentGraph::Payments PaymentGraph::spenders(const OutPoint& coin) const {
    const auto found = spenders_.find(coin);
    return found == spenders_.end() ? Payments{} : found->second;
}

bool PaymentGraph::has_child(const TransactionId& id) const {
    const auto first = spenders_.lower_bound({id, 0});
    return first != spenders_.end() && first->first.transaction == id;
}

std::span<const PaymentGraph::Position> PaymentGraph::seen(Height first, Height end,
                                                           std::uint32_t end_position) const {
    const auto from = std::ranges::lower_bound(seen_, first, {}, &Position::height);
    return {from, std::partition_point(from, seen_.end(), [&](const Position& each) {
                return std::tie(each.height, each.position) < std::tie(end, end_position);
            })};
}

}  // namespace bezant
