// SPDX-License-Identifier: Apache-2.0
#include "core/mempool/pool_graph.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/base/wide.hpp"
#include "core/mempool/pool_walk.hpp"

namespace bezant {

namespace {

void link_once(PoolLinks::Payments& links, TransactionIndex other) {
    if (std::ranges::find(links, other) == links.end()) links.push_back(other);
}

void remove_link(PoolLinks::Payments& links, TransactionIndex other) {
    links.erase(std::remove(links.begin(), links.end(), other), links.end());
}

}  // namespace

bool FeeRate::pays_less_than(const FeeRate& other) const {
    return Wide{fee} * other.bytes < Wide{other.fee} * bytes;
}

Amount FeeRate::per_kilobyte() const {
    const Wide rate = Wide{fee} * 1'000 / bytes;
    return Amount{static_cast<std::uint64_t>(std::min(rate, Wide{UINT64_MAX}))};
}

void PoolGraph::clear() {
    entries_.clear();
    other_spenders_.clear();
    other_creators_.clear();
    bytes_ = 0;
    next_sequence_ = 0;
}

PoolEntry& PoolGraph::insert_unrelated(TransactionIndex payment, const TransactionFact& fact,
                                       Amount fee) {
    PoolEntry* entry = entries_.emplace(payment, {.payment = payment,
                                                  .bytes = fact.bytes,
                                                  .fee = fee,
                                                  .sequence = next_sequence_++,
                                                  .links = nullptr});
    CHECK(entry != nullptr, "a payment is added to the pool once");
    bytes_ += fact.bytes;
    return *entry;
}

void PoolGraph::insert(TransactionIndex payment, const TransactionFact& fact, Amount fee) {
    PoolEntry& entry = insert_unrelated(payment, fact, fee);
    for (const CoinIndex coin : fact.spends) {
        if (coins_.spending_transaction(coin) != payment) {
            CHECK(!spender(coin), "payments of a pool do not conflict");
            other_spenders_.emplace(coin, payment);
        }
        if (const auto parent = creator(coin)) link(entry, *parent);
    }
    for (const CoinIndex coin : fact.creates)
        if (coins_.transaction(coin) != payment) other_creators_.emplace(coin, payment);
}

void PoolGraph::link(PoolEntry& child, TransactionIndex parent) {
    PoolEntry& held = entries_[parent];
    if (!child.links) child.links = std::make_unique<PoolLinks>();
    if (!held.links) held.links = std::make_unique<PoolLinks>();
    link_once(child.links->parents, parent);
    link_once(held.links->children, child.payment);
}

void PoolGraph::unlink(const PoolEntry& entry) {
    for (const TransactionIndex parent : entry.links->parents)
        remove_link(entries_[parent].links->children, entry.payment);
    for (const TransactionIndex child : entry.links->children)
        remove_link(entries_[child].links->parents, entry.payment);
}

void PoolGraph::remove(TransactionIndex payment, const TransactionFact& fact) {
    const PoolEntry* entry = entries_.find(payment);
    CHECK(entry != nullptr, "only payments of the pool are removed");
    if (entry->links) unlink(*entry);
    bytes_ -= entry->bytes;
    entries_.erase(payment);
    if (other_spenders_.empty() && other_creators_.empty()) return;
    for (const CoinIndex coin : fact.spends)
        if (coins_.spending_transaction(coin) != payment) other_spenders_.erase(coin);
    for (const CoinIndex coin : fact.creates)
        if (coins_.transaction(coin) != payment) other_creators_.erase(coin);
}

TransactionIndex PoolGraph::find_in(const CoinMap& others, CoinIndex coin) {
    const auto found = others.find(coin);
    return found == others.end() ? no_transaction : found->second;
}

std::vector<TransactionIndex> PoolGraph::ancestors(TransactionIndex payment,
                                                   std::size_t count_max) const {
    return walk(*this, payment, &PoolEntry::parents, count_max, [](auto) { return true; });
}

std::vector<TransactionIndex> PoolGraph::descendants(TransactionIndex payment,
                                                     std::size_t count_max) const {
    return walk(*this, payment, &PoolEntry::children, count_max, [](auto) { return true; });
}

std::vector<TransactionIndex> PoolGraph::in_order() const {
    std::vector<std::pair<std::uint64_t, TransactionIndex>> ordered;
    ordered.reserve(entries_.size());
    entries_.for_each([&](TransactionIndex payment, const PoolEntry& entry) {
        ordered.emplace_back(entry.sequence, payment);
    });
    std::ranges::sort(ordered);
    std::vector<TransactionIndex> payments;
    payments.reserve(ordered.size());
    for (const auto& [sequence, payment] : ordered) payments.push_back(payment);
    return payments;
}

void PoolGraph::hold_facts(HeldFacts& held) const {
    entries_.for_each([&](TransactionIndex payment, const PoolEntry&) { held.hold(payment); });
}

std::size_t PoolGraph::memory_bytes() const {
    constexpr std::size_t coin_bytes = sizeof(CoinIndex) + sizeof(TransactionIndex) + 1;
    return entries_.memory_bytes() +
           (other_spenders_.bucket_count() + other_creators_.bucket_count()) * coin_bytes;
}

}  // namespace bezant
