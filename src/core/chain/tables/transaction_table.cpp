// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tables/transaction_table.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/chain/tables/secret_hash.hpp"

namespace bezant {

std::size_t memory_bytes_of(const Transaction& transaction) {
    // A record in the table of coins, its slot in that table's index, and the coin's own index.
    constexpr std::size_t coin_bytes = 64 + 8 + sizeof(CoinIndex);
    // The fact and its slot in the index. It decides when facts are forgotten, and so how a record
    // is replayed: it must not change with the layout.
    constexpr std::size_t fact_bytes = 216;
    return fact_bytes + transaction.inputs.size() * (sizeof(Input) + coin_bytes) +
           transaction.outputs.size() * (sizeof(Output) + coin_bytes);
}

std::uint32_t TransactionTable::hash_of(const FullTransactionId& full_id) const {
    return static_cast<std::uint32_t>(secret_hash(secret_, full_id));
}

std::optional<TransactionIndex> TransactionTable::find(const FullTransactionId& full_id) const {
    const auto found = by_full_id_.find(Wanted{hash_of(full_id), full_id, *this});
    if (found == by_full_id_.end()) return std::nullopt;
    return found->transaction;
}

TransactionIndex TransactionTable::add(TransactionFact fact) {
    CHECK(fact.bytes != 0, "a transaction's content has a length");
    const auto named = find(fact.full_id);
    const TransactionIndex index = named ? *named : add_id(fact.full_id);
    CHECK(!is_known(index), "a transaction is stored once");
    known_memory_bytes_ += memory_bytes_of(fact.transaction);
    facts_[index] = std::move(fact);
    ++known_count_;
    return index;
}

TransactionIndex TransactionTable::add_id(const FullTransactionId& full_id) {
    const TransactionIndex index = free_index();
    TransactionFact named;
    named.full_id = full_id;
    facts_.emplace(index, std::move(named));
    by_full_id_.insert(Entry{hash_of(full_id), index});
    return index;
}

void TransactionTable::remove(TransactionIndex transaction) {
    by_full_id_.erase(Entry{hash_of(facts_[transaction].full_id), transaction});
    facts_.erase(transaction);
}

TransactionIndex TransactionTable::free_index() {
    if (free_.empty()) {
        CHECK(end_ < no_transaction.value, "an index of 31 bits can number all transactions");
        return TransactionIndex{end_++};
    }
    const TransactionIndex index = free_.back();
    free_.pop_back();
    return index;
}

void TransactionTable::forget(TransactionIndex transaction) {
    retire(transaction);
    free_.push_back(transaction);
}

void TransactionTable::retire(TransactionIndex transaction) {
    CHECK(is_known(transaction), "only known transactions are forgotten");
    known_memory_bytes_ -= memory_bytes_of(facts_[transaction].transaction);
    remove(transaction);
    --known_count_;
}

TransactionIndex TransactionTable::name(const FullTransactionId& full_id) {
    const auto known = find(full_id);
    return known ? *known : add_id(full_id);
}

void TransactionTable::forget_unknown(const HeldFacts& held) {
    std::vector<TransactionIndex> forgotten;
    facts_.for_each([&](TransactionIndex transaction, const TransactionFact& fact) {
        if (fact.bytes == 0 && !held.holds(transaction)) forgotten.push_back(transaction);
    });
    for (const TransactionIndex transaction : forgotten) {
        remove(transaction);
        free_.push_back(transaction);
    }
}

}  // namespace bezant
