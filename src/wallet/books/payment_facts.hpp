// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include <boost/container/deque.hpp>
#include <boost/container/flat_set.hpp>
#include <boost/container/small_vector.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include "core/base/time.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

/// Blocks of honest clocks differ from a wallet's clock by less.
inline constexpr Duration sale_clock_error_max = seconds(300);

/// A block in which a transaction was seen, whether that is on the chain now or not.
struct Sighting {
    Height height;
    std::uint32_t position = 0;  ///< in the block; 0 is the coinbase
    BlockHash block;
    std::uint32_t time = 0;  ///< of the block

    friend auto operator<=>(const Sighting&, const Sighting&) = default;
};

/// Nearly all transactions are seen in one block.
using Sightings =
    boost::container::flat_set<Sighting, std::less<>, boost::container::small_vector<Sighting, 1>>;

/// What a wallet has learned about a transaction. None of it becomes false when the chain changes.
struct PaymentFacts {
    TransactionId id;
    Transaction transaction;
    /// The coins of its inputs, in order; none for a coinbase. An amount is 0 if it is unknown.
    std::vector<Output> spent;
    Sightings sightings{};
    Time seen_at;        ///< when it was first seen, or the time of its first block
    Height seen_height;  ///< of its first block, or of the next one when it was first seen
    bool is_abandoned = false;
    Time offered_at;  ///< when its time in the pool began; the latest, if there were several
    /// Empty, unless `transaction` is an excerpt: then the real index of each of its outputs,
    /// rising. Only a light wallet has excerpts, of payments of others (wallet/light/excerpt.hpp).
    /// An excerpt has another hash than `id`, so it must never be signed, sent or verified.
    std::vector<std::uint32_t> output_indexes{};

    [[nodiscard]] bool is_excerpt() const { return !output_indexes.empty(); }
    /// Returns the coin that `transaction.outputs[at]` creates.
    [[nodiscard]] OutPoint coin_at(std::size_t at) const {
        return {id, is_excerpt() ? output_indexes[at] : static_cast<std::uint32_t>(at)};
    }
    /// Returns the output with a coin's index; null if there is none, or the excerpt lacks it.
    [[nodiscard]] const Output* output(std::uint32_t index) const;

    friend bool operator==(const PaymentFacts&, const PaymentFacts&) = default;
};

/// Returns the facts of a transaction that is seen now. `spent` is empty if the coins are unknown.
[[nodiscard]] PaymentFacts facts_of(Transaction transaction, std::vector<Output> spent,
                                    Height height, Time now);

/// Returns what no two transactions of one chain can share: the coins that this one spends, and
/// then those of the ids that it uses (core/ledger/reference.hpp). A coinbase claims nothing.
[[nodiscard]] std::vector<OutPoint> claims_of(const Transaction& transaction);

/// Returns the ids of the references that belong to a paying output.
[[nodiscard]] std::vector<OrderId> ids_after(const Transaction& transaction, std::size_t output);

/// Copies the members that PaymentGraph::overrule replaces.
void copy_decision(const PaymentFacts& from, PaymentFacts& to);

/// The transactions that a wallet knows: those that concern it, their rivals, and unconfirmed ones
/// that they depend on. References to its facts stay valid until `truncate`. Adding facts twice,
/// or in another order, gives the same result. The model is `TxGraph` of the Bitcoin Dev Kit.
class PaymentGraph {
public:
    /// Valid until facts are added.
    using Payments = std::span<const PaymentFacts* const>;

    /// Where a transaction was seen, in any block of that height.
    struct Position {
        Height height;
        std::uint32_t position = 0;
        const PaymentFacts* payment = nullptr;

        friend bool operator==(const Position&, const Position&) = default;
    };

    PaymentGraph() = default;
    PaymentGraph(PaymentGraph&&) = default;
    PaymentGraph& operator=(PaymentGraph&&) = default;

    /// Adds facts. Returns all facts of their transaction, or null if none was new.
    const PaymentFacts* add(PaymentFacts facts);
    /// Does the same, but replaces what the owner decides: whether the payment is abandoned, since
    /// which height, and when it was last offered.
    const PaymentFacts* overrule(const PaymentFacts& facts);
    /// Adds n sightings in O(n log n), plus a pass over the known ones that come after the first of
    /// them. Returns false if one is of an unknown transaction.
    [[nodiscard]] bool add(std::span<const std::pair<TransactionId, Sighting>> sightings);
    /// Removes all transactions but the first `count` of `all()`. Books must forget them first.
    void truncate(std::size_t count);

    [[nodiscard]] const PaymentFacts* find(const TransactionId& id) const;
    [[nodiscard]] const auto& all() const { return payments_; }
    /// The transactions that spend a coin, or use the id of one. Each is a rival of the others.
    [[nodiscard]] Payments spenders(const OutPoint& coin) const;
    /// Returns whether a known transaction spends a coin that this one creates.
    [[nodiscard]] bool has_child(const TransactionId& id) const;
    /// Returns the positions from a height up to before a height and a position, in their order.
    [[nodiscard]] std::span<const Position> seen(Height first, Height end,
                                                 std::uint32_t end_position = 0) const;

private:
    /// Hashes and compares facts by their id.
    struct ById {
        using is_transparent = void;
        static TransactionId of(const TransactionId& id) { return id; }
        static const TransactionId& of(const PaymentFacts* payment) { return payment->id; }
        std::size_t operator()(const auto& key) const { return DigestHasher{}(of(key)); }
        bool operator()(const auto& left, const auto& right) const { return of(left) == of(right); }
    };

    boost::container::deque<
        PaymentFacts, void,
        boost::container::deque_options_t<boost::container::block_bytes<16'384>>>
        payments_;
    boost::unordered_flat_set<PaymentFacts*, ById, ById> by_id_;
    std::map<OutPoint, std::vector<const PaymentFacts*>> spenders_;
    std::vector<Position> seen_;  ///< sorted
};

}  // namespace bezant
