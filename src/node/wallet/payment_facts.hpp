// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <vector>

#include "core/base/time.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant::node {

/// A block in which a transaction was seen, whether that is on the chain now or not.
struct Sighting {
    Height height;
    std::uint32_t position = 0;  ///< in the block; 0 is the coinbase
    BlockHash block;
    std::uint32_t time = 0;  ///< of the block

    friend auto operator<=>(const Sighting&, const Sighting&) = default;
};

/// What a wallet has learned about a transaction. None of it becomes false when the chain changes.
struct PaymentFacts {
    TransactionId id;
    Transaction transaction;
    /// The coins of its inputs, in order; none for a coinbase. An amount is 0 if it is unknown.
    std::vector<Output> spent;
    std::set<Sighting> sightings{};
    Time seen_at;        ///< when it was first seen, or the time of its first block
    Height seen_height;  ///< of its first block, or of the next one when it was first seen
    Time offered_at;     ///< when its time in the pool began; the latest, if there were several
    bool is_given_up = false;

    friend bool operator==(const PaymentFacts&, const PaymentFacts&) = default;
};

/// Returns the facts of a transaction that is seen now. `spent` is empty if the coins are unknown.
[[nodiscard]] PaymentFacts facts_of(Transaction transaction, std::vector<Output> spent,
                                    Height height, Time now);

/// The transactions that a wallet knows: those that concern it, their rivals, and unconfirmed ones
/// that they depend on. It only grows, and references to its facts stay valid. Adding facts twice,
/// or in another order, gives the same result. The model is `TxGraph` of the Bitcoin Dev Kit.
class PaymentGraph {
public:
    /// Valid until facts are added.
    using Payments = std::span<const PaymentFacts* const>;

    /// Adds facts. Returns all facts of their transaction, or null if none was new.
    const PaymentFacts* add(PaymentFacts facts);

    [[nodiscard]] const PaymentFacts* find(const TransactionId& id) const;
    [[nodiscard]] auto all() const { return std::views::values(payments_); }
    /// The transactions that spend a coin. Each is a rival of the others.
    [[nodiscard]] Payments spenders(const OutPoint& coin) const;
    /// Returns whether a known transaction spends a coin that this one creates.
    [[nodiscard]] bool has_child(const TransactionId& id) const;
    /// The transactions that were seen in a block.
    [[nodiscard]] Payments seen_in(const BlockHash& block) const;

private:
    template <class Key>
    using Index = std::map<Key, std::vector<const PaymentFacts*>>;

    std::map<TransactionId, PaymentFacts> payments_;
    Index<OutPoint> spenders_;
    Index<BlockHash> seen_;
};

}  // namespace bezant::node
