// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/small_vector.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/base/amount.hpp"
#include "core/chain/fact_index.hpp"
#include "core/chain/held_facts.hpp"
#include "core/chain/tables/coin_table.hpp"
#include "core/chain/tables/dense_map.hpp"
#include "core/chain/tables/transaction_table.hpp"

namespace bezant {

/// The parents and children that a held payment has in the pool.
struct PoolLinks {
    using Payments = boost::container::small_vector<TransactionIndex, 2>;

    Payments parents;   ///< the payments whose coins it spends
    Payments children;  ///< the payments that spend its coins
};

/// A held payment and its links to others. It is small, since a simulation has one for each
/// payment and participant; most have no links.
struct PoolEntry {
    TransactionIndex payment = no_transaction;
    std::uint32_t bytes = 0;
    Amount fee;
    std::uint64_t sequence = 0;  ///< number in the order of insertion, so parents have lower ones
    std::unique_ptr<PoolLinks> links;  ///< nullptr if there are none

    [[nodiscard]] std::span<const TransactionIndex> parents() const {
        if (!links) return {};
        return {links->parents.data(), links->parents.size()};
    }
    [[nodiscard]] std::span<const TransactionIndex> children() const {
        if (!links) return {};
        return {links->children.data(), links->children.size()};
    }
};

/// The sums of the fees and sizes of some payments, which give their common fee rate.
struct FeeRate {
    std::uint64_t fee = 0;
    std::uint64_t bytes = 0;

    void add(const PoolEntry& entry) {
        fee += entry.fee.value;
        bytes += entry.bytes;
    }
    /// Whether this rate is lower than the other, compared exactly.
    [[nodiscard]] bool pays_less_than(const FeeRate& other) const;
    /// The fee for 1,000 bytes, rounded down; at most what 64 bits can hold. `bytes` must not be 0.
    [[nodiscard]] Amount per_kilobyte() const;
};

/// The payments of a pool, linked by the coins that they create and spend. It does not check them,
/// except that no two may spend the same coin. The cost of an operation does not depend on the size
/// of the pool, but is linear in the list that it returns.
class PoolGraph {
public:
    /// The table of coins must outlive the graph.
    explicit PoolGraph(const CoinTable& coins) : coins_(coins) {}

    void clear();

    /// Adds a payment, which must conflict with no other. Its unconfirmed parents must have been
    /// added before.
    void insert(TransactionIndex payment, const TransactionFact& fact, Amount fee);
    /// The same, but faster, for a payment that came first (TransactionFact) and has no parent
    /// here.
    PoolEntry& insert_unrelated(TransactionIndex payment, const TransactionFact& fact, Amount fee);
    /// Removes a payment and its links.
    void remove(TransactionIndex payment, const TransactionFact& fact);

    /// Prefetches the slot of the payment's entry.
    void prefetch_entry(TransactionIndex payment) const { entries_.prefetch_entry(payment); }
    /// The payment's entry, or nullptr. Valid until the next `insert` or `remove`.
    [[nodiscard]] const PoolEntry* find(TransactionIndex payment) const {
        return entries_.find(payment);
    }
    /// The held payment that spends the coin.
    [[nodiscard]] std::optional<TransactionIndex> spender(CoinIndex coin) const {
        return held(coins_.spending_transaction(coin), coin, other_spenders_);
    }
    /// The same as `spender`, but faster, for a payment that spends the coin and is not held.
    [[nodiscard]] std::optional<TransactionIndex> rival(TransactionIndex payment,
                                                        CoinIndex coin) const {
        // Nearly always the payment is the only known one that spends the coin.
        const TransactionIndex known = coins_.spending_transaction(coin);
        if (known == payment && other_spenders_.empty()) return std::nullopt;
        return held(known, coin, other_spenders_);
    }
    /// Returns true only if no other held payment spends a coin of this one, or has one of its ids.
    /// It reads no coin.
    [[nodiscard]] bool surely_has_no_rival(const TransactionFact& fact) const {
        return fact.came_first && other_spenders_.empty() && other_creators_.empty();
    }
    /// The held payment that creates the coin.
    [[nodiscard]] std::optional<TransactionIndex> creator(CoinIndex coin) const {
        return held(coins_.transaction(coin), coin, other_creators_);
    }

    /// The payment and its ancestors, the nearest first. Stops when more than `count_max` are
    /// found.
    [[nodiscard]] std::vector<TransactionIndex> ancestors(TransactionIndex payment,
                                                          std::size_t count_max = SIZE_MAX) const;
    /// The payment and its descendants, the nearest first. Stops when more than `count_max` are
    /// found.
    [[nodiscard]] std::vector<TransactionIndex> descendants(TransactionIndex payment,
                                                            std::size_t count_max = SIZE_MAX) const;

    /// Marks all held payments.
    void hold_facts(HeldFacts& held) const;
    /// All held payments, the oldest first.
    [[nodiscard]] std::vector<TransactionIndex> in_order() const;
    [[nodiscard]] std::size_t size() const { return entries_.size(); }
    [[nodiscard]] std::size_t bytes() const { return bytes_; }
    [[nodiscard]] std::size_t memory_bytes() const;

private:
    using CoinMap = boost::unordered_flat_map<CoinIndex, TransactionIndex, IndexHasher>;
    void link(PoolEntry& child, TransactionIndex parent);
    void unlink(const PoolEntry& entry);

    // The payment that the table of coins names (`known`) does not change while it is held. So it
    // never has to be moved to or from `others`.
    [[nodiscard]] std::optional<TransactionIndex> held(TransactionIndex known, CoinIndex coin,
                                                       const CoinMap& others) const {
        if (entries_.contains(known)) return known;
        const TransactionIndex other = others.empty() ? no_transaction : find_in(others, coin);
        if (other == no_transaction) return std::nullopt;
        return other;
    }
    [[nodiscard]] static TransactionIndex find_in(const CoinMap& others, CoinIndex coin);

    const CoinTable& coins_;
    DenseMap<TransactionIndex, PoolEntry> entries_;
    // The table of coins names one payment that creates a coin, and one that spends it. Nearly
    // always these are the held ones. Only if another is held, it is listed here.
    CoinMap other_spenders_;
    CoinMap other_creators_;
    std::size_t bytes_ = 0;
    std::uint64_t next_sequence_ = 0;
};

}  // namespace bezant
