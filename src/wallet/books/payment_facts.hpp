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

/// A wallet tolerates this difference between a block's time and its own clock. A larger one means
/// that one of the clocks is wrong.
inline constexpr Duration sale_clock_error_max = seconds(300);

/// A block in which a transaction was seen, whether that is on the chain now or not.
struct Sighting {
    Height height;
    std::uint32_t position = 0;  ///< in the block; 0 is the coinbase
    BlockHash block;
    std::uint32_t time = 0;  ///< of the block

    friend auto operator<=>(const Sighting&, const Sighting&) = default;
};

/// The set has room for one sighting without allocating, because nearly all transactions have one.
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
    Time offered_at;  ///< when its latest stay in the pool began; it expires some time after that
    /// A light wallet keeps only some outputs of a long payment of others: an *excerpt*
    /// (wallet/light/excerpt.hpp). This then has the real index of each kept output, rising, and is
    /// otherwise empty. An excerpt's hash is not `id`, so it must never be signed, sent or
    /// verified.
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
/// `height` becomes `seen_height`.
[[nodiscard]] PaymentFacts facts_of(Transaction transaction, std::vector<Output> spent,
                                    Height height, Time now);

/// Returns what no two transactions of one chain can share: the coins that this one spends, and
/// then the pseudo-coins that stand for its order ids (`id_coin_of`). Two transactions with a
/// common claim are *rivals*. A coinbase claims nothing.
[[nodiscard]] std::vector<OutPoint> claims_of(const Transaction& transaction);

/// Returns the order ids of a paying output. They are in the *references* that follow it: outputs
/// of amount 0 (core/ledger/reference.hpp).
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
    /// Adds facts as `add` does, but replaces what the owner decides: `is_abandoned`, `offered_at`
    /// and, for an abandoned payment, `seen_height`. Never returns null.
    const PaymentFacts* overrule(const PaymentFacts& facts);
    /// Adds n sightings in O(n log n), plus a pass over the known ones that come after the first of
    /// them. Returns false if one is of an unknown transaction.
    [[nodiscard]] bool add(std::span<const std::pair<TransactionId, Sighting>> sightings);
    /// Removes all transactions but the first `count` of `all()`. WalletBooks has pointers to them,
    /// so call its `forget_unconfirmed` first.
    void truncate(std::size_t count);

    [[nodiscard]] const PaymentFacts* find(const TransactionId& id) const;
    [[nodiscard]] const auto& all() const { return payments_; }
    /// Returns the transactions that claim a coin (`claims_of`). Each is a rival of the others.
    [[nodiscard]] Payments spenders(const OutPoint& coin) const;
    /// Returns whether a known transaction spends a coin that this one creates.
    [[nodiscard]] bool has_child(const TransactionId& id) const;
    /// Returns the positions from the start of height `first` to just before `end_position` of
    /// height `end`, in ascending order. They include sightings in stale blocks.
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
    std::vector<Position> seen_;  ///< of all sightings, sorted by height, position and id
};

}  // namespace bezant
