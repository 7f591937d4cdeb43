// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "core/base/amount.hpp"
#include "core/chain/fact_index.hpp"
#include "core/chain/held_facts.hpp"
#include "core/chain/tables/coin_list.hpp"
#include "core/chain/tables/dense_map.hpp"
#include "core/ledger/parties.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

/// A transaction, and facts about it. What every pool and wallet reads comes first.
struct TransactionFact {
    std::uint32_t bytes = 0;  ///< length of its encoding
    /// The last block for which Archive::fee_if_confirmable found that the payment can be confirmed
    /// in a child of it.
    BlockIndex confirmable_on = no_block;
    /// The fee of a payment whose format, owners, signatures and sums were found valid. These
    /// depend on the payment alone, since a coin's name commits to its amount and owner.
    std::optional<Amount> fee;
    Parties parties;
    /// Whether no other transaction was known to spend or create one of its coins when it was
    /// added. Then the table of coins names it for all of them, until it is forgotten.
    bool came_first = false;
    CoinList spends;   ///< one for each input; empty for a coinbase
    CoinList creates;  ///< one for each output
    Transaction transaction;
    TransactionId id;
    FullTransactionId full_id;
};

/// The approximate memory in bytes of a known transaction and of the coins that it touches.
[[nodiscard]] std::size_t memory_bytes_of(const Transaction& transaction);

/// Transactions by dense index. A transaction is *known* if its content is in memory, and only
/// *named* if an index was given to its id, as for one that a peer announced. References stay valid
/// until the transaction is forgotten.
class TransactionTable {
public:
    /// `secret` is mixed into the hashes of ids, so that ids that collide are hard to find.
    explicit TransactionTable(std::uint64_t secret = 0) : secret_(secret) {}

    /// The index of a known or named transaction.
    [[nodiscard]] std::optional<TransactionIndex> find(const FullTransactionId& full_id) const;
    /// Whether the transaction's content is in memory.
    [[nodiscard]] bool is_known(TransactionIndex transaction) const {
        const TransactionFact* fact = facts_.find(transaction);
        return fact != nullptr && fact->bytes != 0;
    }
    /// The facts about a known or named transaction. If it is only named, only the full id is set.
    [[nodiscard, gnu::always_inline]] const TransactionFact& operator[](
        TransactionIndex transaction) const {
        return facts_[transaction];
    }
    /// All indices that were ever given are below this number.
    [[nodiscard]] std::size_t size() const { return end_; }

    /// Number of known transactions.
    [[nodiscard]] std::size_t known_count() const { return known_count_; }
    /// The sum of memory_bytes_of over all known transactions.
    [[nodiscard]] std::size_t known_memory_bytes() const { return known_memory_bytes_; }
    /// Number of transactions that are only named.
    [[nodiscard]] std::size_t unknown_count() const { return facts_.size() - known_count_; }

    /// Adds a transaction that is not known yet.
    TransactionIndex add(TransactionFact fact);
    /// Sets the fee of a payment that was found valid.
    void set_fee(TransactionIndex payment, Amount fee) { facts_[payment].fee = fee; }
    void set_confirmable_on(TransactionIndex payment, BlockIndex block) {
        facts_[payment].confirmable_on = block;
    }
    /// Forgets a known transaction. Its index is used again.
    void forget(TransactionIndex transaction);
    /// Forgets a known transaction. Its index is never used again, so old indices stay unambiguous.
    void retire(TransactionIndex transaction);

    /// Calls `function(index, fact)` for each known transaction, in the order of the indices. It
    /// must not forget any.
    template <class Function>
    void for_each_known(const Function& function) const {
        facts_.for_each([&](TransactionIndex transaction, const TransactionFact& fact) {
            if (fact.bytes != 0) function(transaction, fact);
        });
    }

    /// The index of the transaction with this id. If there is none, it is named now.
    TransactionIndex name(const FullTransactionId& full_id);
    /// Forgets the transactions that are only named and not held. Their indices are used again.
    /// Linear in the number of transactions.
    void forget_unknown(const HeldFacts& held);

private:
    /// An entry of the index of full ids. The id itself is in the fact, which saves 28 bytes.
    struct Entry {
        std::uint32_t hash = 0;  ///< of the full id
        TransactionIndex transaction;

        friend bool operator==(const Entry&, const Entry&) = default;
    };
    /// A full id that is searched for.
    struct Wanted {
        std::uint32_t hash = 0;
        const FullTransactionId& full_id;
        const TransactionTable& table;

        bool operator==(const Entry& entry) const {
            return entry.hash == hash && table[entry.transaction].full_id == full_id;
        }
    };
    struct Hasher {
        using is_transparent = void;
        std::size_t operator()(const auto& key) const noexcept { return key.hash; }
    };

    [[nodiscard]] std::uint32_t hash_of(const FullTransactionId& full_id) const;
    void remove(TransactionIndex transaction);
    TransactionIndex add_id(const FullTransactionId& full_id);
    TransactionIndex free_index();

    DenseMap<TransactionIndex, TransactionFact> facts_;
    std::uint32_t end_ = 0;
    std::uint64_t secret_;
    boost::unordered_flat_set<Entry, Hasher, std::equal_to<>> by_full_id_;
    std::size_t known_count_ = 0;
    std::size_t known_memory_bytes_ = 0;
    std::vector<TransactionIndex> free_;  ///< indices to be used again
};

}  // namespace bezant
