// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <set>
#include <span>
#include <vector>

#include "core/mempool/mempool.hpp"

namespace bezant::serving {

/// Returns the owners whom a payment concerns, with a rank for each. Spending has rank 0. The more
/// a payment pays to an owner, the lower is its rank.
[[nodiscard]] std::map<PublicKeyHash, std::uint64_t> ranks_by_owner(const Transaction& payment);

/// Finds the payments of a mempool by the owners whom they pay, or whose coins they spend. It is
/// told of the payments that enter the mempool. It finds out by itself which have left, a few with
/// each new one.
class PoolIndex {
public:
    /// Both must outlive the index.
    PoolIndex(const Mempool& pool, const Archive& archive) : pool_(pool), archive_(archive) {}

    /// Adds a payment, if the mempool holds it. Returns the owners whom it concerns.
    std::vector<PublicKeyHash> add(TransactionIndex payment);
    /// Forgets all, because a reorganisation has filled the mempool anew. The next `find` reads it.
    void reset();

    /// Returns the payments of these owners, parents first: at most `light::waiting_max`, and half
    /// of `light::reply_bytes_max`. Those that spend the owners' coins are preferred, then those
    /// that pay more to one of them, then older ones. So dust displaces nothing that matters.
    [[nodiscard]] std::vector<TransactionIndex> find(std::span<const PublicKeyHash> owners);

    /// Whether the mempool has a payment of one of the owners. It is false until the first `find`,
    /// and may be false until the next one if an earlier payment of that owner has left.
    [[nodiscard]] bool concerns(std::span<const PublicKeyHash> owners) const;

    [[nodiscard]] std::size_t size() const { return entries_.size(); }

private:
    struct Entry {
        PublicKeyHash owner;
        std::uint64_t rank = 0;      ///< lower ones are preferred
        std::uint64_t sequence = 0;  ///< of the payment in the mempool
        TransactionIndex payment = no_transaction;

        friend auto operator<=>(const Entry&, const Entry&) = default;
    };
    using Entries = std::set<Entry>;

    [[nodiscard]] bool is_held(const Entry& entry) const;
    void sweep(std::size_t count);
    void gather(const PublicKeyHash& owner, std::vector<Entry>& found);

    const Mempool& pool_;
    const Archive& archive_;
    Entries entries_;
    Entry swept_;  ///< the next sweep begins here
    bool is_filled_ = false;
};

}  // namespace bezant::serving
