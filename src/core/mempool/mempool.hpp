// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/result.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/held_facts.hpp"
#include "core/chain/local_chain.hpp"
#include "core/mempool/orphan_pool.hpp"
#include "core/mempool/pool_graph.hpp"
#include "core/mempool/refusal.hpp"

namespace bezant {

using PaymentSet = boost::unordered_flat_set<TransactionIndex, IndexHasher>;

struct MempoolLimits {
    std::uint64_t bytes_max = 100'000'000;  ///< sum of the payments' encoded lengths
    /// Maximum number of unconfirmed ancestors of a new payment, itself included. Payments that
    /// return from a disconnected block may have more.
    std::size_t ancestors_max = 25;
    /// A new payment may give none of its ancestors more descendants than this, itself included.
    std::size_t descendants_max = 25;
    Amount fee_per_kilobyte_min{0};
    /// Maximum number of orphans. Their size is limited, too (orphan_bytes_max).
    std::size_t orphans_max = 100;
    Amount dust_limit{0};  ///< the smallest output of a new payment
};

/// An orphan that was refused when its parents arrived.
struct RefusedOrphan {
    TransactionIndex payment = no_transaction;
    Refusal refusal;
};

/// What happened when a payment was added to the pool.
struct Admission {
    Amount fee;
    std::vector<TransactionIndex> evicted;          ///< removed because the pool was full
    std::vector<TransactionIndex> adopted_orphans;  ///< orphans that it allowed to be added, too
    std::vector<RefusedOrphan> refused_orphans{};
};

/// What a change of tip did to the pool.
struct PoolChange {
    std::vector<TransactionIndex> confirmed;  ///< removed, since the chain now has them
    std::vector<TransactionIndex> returned;   ///< added again from disconnected blocks
    std::vector<TransactionIndex> adopted;    ///< orphans whose coins the new blocks created
    /// A payment of the pool or of a disconnected block that is no longer valid, because it or an
    /// ancestor conflicts with the chain.
    struct Dropped {
        TransactionIndex payment = no_transaction;
        /// The confirmed payment that spent its coin. There is none if that has its id, too.
        std::optional<TransactionIndex> winner;
    };
    std::vector<Dropped> dropped;
    std::vector<RefusedOrphan> refused_orphans{};
};

/// The mempool of one participant: payments that wait for a block, by index into the archive. Its
/// payments are always valid together on the participant's tip: no two conflict, and the
/// unconfirmed parents of each are in the pool. A payment *is held* if it is in the pool.
class Mempool {
public:
    Mempool(Archive& archive, MempoolLimits limits);

    /// Adds a payment if it is valid in a child of `tip` together with the held payments. If
    /// parents are missing, it is refused with MissingParents, kept as an orphan, and added when
    /// they arrive. The pool must have followed the chain to `tip`.
    Result<Admission, Refusal> add(TransactionIndex payment, BlockIndex tip);

    /// Removes a payment and its descendants, and returns them; none if it is not held.
    std::vector<TransactionIndex> remove(TransactionIndex payment);

    /// Updates the pool after a change of tip. Confirmed payments are removed, those of
    /// disconnected blocks return, and those that conflict with the chain are dropped.
    PoolChange follow(const TipChange& tip);

    /// The fee of the payment if `add` would accept it, or the reason why it would be refused. Does
    /// not change the pool, and does not consider whether there is room.
    [[nodiscard]] Result<Amount, Refusal> consider(TransactionIndex payment, BlockIndex tip) const {
        return check(payment, tip, Origin::offered);
    }

    /// Prefetches the members that adding a payment reads.
    void prefetch_state() const {
        prefetch(this, sizeof(Mempool) - sizeof(OrphanPool) + sizeof(std::size_t));
    }
    /// Prefetches the slot of the payment's entry.
    void prefetch_entry(TransactionIndex payment) const { graph_.prefetch_entry(payment); }
    [[nodiscard]] bool contains(TransactionIndex payment) const {
        return graph_.find(payment) != nullptr;
    }
    /// Whether the payment is kept as an orphan.
    [[nodiscard]] bool is_orphan(TransactionIndex payment) const {
        return orphans_.contains(payment);
    }
    /// The held payment with this id.
    [[nodiscard]] std::optional<TransactionIndex> find(const TransactionId& id) const;
    /// The pool's entry of the payment; nullptr if it is not held. Valid until the pool changes.
    [[nodiscard]] const PoolEntry* entry(TransactionIndex payment) const;
    /// The held ancestors of a held payment, itself included.
    [[nodiscard]] std::vector<TransactionIndex> ancestors(TransactionIndex payment) const;
    /// The held descendants of a held payment, itself included.
    [[nodiscard]] std::vector<TransactionIndex> descendants(TransactionIndex payment) const;
    /// Whether a held payment has more ancestors than a new one may have. It counts no further.
    [[nodiscard]] bool has_too_many_ancestors(TransactionIndex payment) const {
        return graph_.ancestors(payment, limits_.ancestors_max).size() > limits_.ancestors_max;
    }
    /// Number of held payments.
    [[nodiscard]] std::size_t size() const;
    /// Sum of the encoded lengths of the held payments.
    [[nodiscard]] std::size_t bytes() const;
    /// The fee of a held payment.
    [[nodiscard]] std::optional<Amount> fee(TransactionIndex payment) const;
    /// The lowest fee for a kilobyte that a new payment must pay now, rounded down. It is that of
    /// the limits, or more after payments were evicted, until half of the pool is empty.
    [[nodiscard]] Amount fee_floor() const {
        const Amount least = limits_.fee_per_kilobyte_min;
        return floor_ ? std::max(least, floor_->per_kilobyte()) : least;
    }
    /// Whether payments were evicted, and half of the pool has not been empty since.
    [[nodiscard]] bool is_full() const { return floor_.has_value(); }
    /// The held payment that spends this coin.
    [[nodiscard]] std::optional<TransactionIndex> spender(CoinIndex coin) const {
        return graph_.spender(coin);
    }
    /// Whether a held payment creates this coin.
    [[nodiscard]] bool creates(CoinIndex coin) const { return graph_.creator(coin).has_value(); }
    /// The state of the coin after `tip` and all held payments.
    [[nodiscard]] CoinLookup coin(CoinIndex coin, BlockIndex tip) const;
    /// All held payments, in the order in which they were added.
    [[nodiscard]] std::vector<TransactionIndex> payments() const;

    /// Payments for a block.
    struct Selection {
        std::vector<TransactionIndex> payments;  ///< parents before their children
        Amount fees;
    };
    /// Selects payments for the next block, at most `bytes_max` bytes in all. Those with the
    /// highest fee for each byte come first, where a payment counts together with its unconfirmed
    /// ancestors. A payment with more than `ancestors_max` of them has to wait until enough of them
    /// are selected. With `only`, no others are; it must have the held ancestors of its payments.
    [[nodiscard]] Selection select(std::size_t bytes_max, const PaymentSet* only = nullptr) const;

    /// Marks all held payments and orphans.
    void hold_facts(HeldFacts& held) const;

    [[nodiscard]] const MempoolLimits& limits() const { return limits_; }
    [[nodiscard]] std::size_t memory_bytes() const;

private:
    /// Fees and the length of chains are limited for offered payments only, not for those that
    /// return after a reorganisation.
    enum class Origin : std::uint8_t { offered, returned };

    Result<Amount, Refusal> admit(TransactionIndex payment, BlockIndex tip, Origin origin);
    [[nodiscard]] Result<Amount, Refusal> check(TransactionIndex payment, BlockIndex tip,
                                                Origin origin) const;
    [[nodiscard]] Result<Amount, Refusal> fee_if_valid(TransactionIndex payment,
                                                       BlockIndex tip) const;
    [[nodiscard]] bool is_confirmed(const TransactionFact& fact, BlockIndex tip) const;
    [[nodiscard]] Refusal refusal_for(const TransactionFact& fact, BlockIndex tip,
                                      Rejection rejection) const;
    [[nodiscard]] std::optional<Refusal> conflict_of(TransactionIndex payment,
                                                     const TransactionFact& fact) const;
    [[nodiscard]] std::optional<Conflict> holder_of_an_id(const TransactionFact& fact) const;
    [[nodiscard]] std::optional<Refusal> fee_refusal(const TransactionFact& fact, Amount fee) const;
    [[nodiscard]] bool chain_too_long(const TransactionFact& fact) const;
    [[nodiscard]] bool is_plainly_acceptable(TransactionIndex payment, const TransactionFact& fact,
                                             BlockIndex tip) const;
    std::vector<TransactionIndex> adopt_orphans(std::vector<CoinIndex> created, BlockIndex tip,
                                                std::vector<RefusedOrphan>& refused);

    std::vector<TransactionIndex> evict();
    void reset_floor_if_roomy();
    void remove_with_descendants(TransactionIndex payment);

    void confirm_all(const std::vector<TransactionIndex>& payments, PoolChange& change);
    void confirm(TransactionIndex payment, PoolChange& change);
    void rebuild(const TipChange& tip, PoolChange& change);

    Archive& archive_;
    MempoolLimits limits_;
    PoolGraph graph_;
    /// The highest fee rate that was evicted. New payments must pay more until there is room again.
    std::optional<FeeRate> floor_;
    OrphanPool orphans_;  ///< last, for prefetch_state
};

}  // namespace bezant
