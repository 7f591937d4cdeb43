// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <optional>
#include <ranges>
#include <vector>

#include "core/chain/fact_index.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/event.hpp"

namespace bezant {

/// The sender of each payment that the pool keeps as an orphan. Orphans that the pool has dropped
/// are forgotten with the next call of `add`.
class OrphanPayments {
public:
    /// The pool must outlive it.
    explicit OrphanPayments(const Mempool& pool) : pool_(pool) {}

    /// Records the sender of a payment whose parents are missing, after it was offered to the pool.
    /// Does nothing if the pool did not keep it.
    void add(TransactionIndex payment, std::optional<PeerId> from) {
        std::erase_if(orphans_,
                      [&](const Orphan& orphan) { return !pool_.is_orphan(orphan.payment); });
        if (pool_.is_orphan(payment) && !contains(payment)) orphans_.push_back({payment, from});
    }

    [[nodiscard]] bool contains(TransactionIndex payment) const {
        return std::ranges::find(orphans_, payment, &Orphan::payment) != orphans_.end();
    }

    [[nodiscard]] auto payments() const {
        return orphans_ | std::views::transform(&Orphan::payment);
    }

    [[nodiscard]] std::optional<PeerId> sender_of(TransactionIndex payment) const {
        const auto found = std::ranges::find(orphans_, payment, &Orphan::payment);
        return found == orphans_.end() ? std::nullopt : found->from;
    }

    /// Returns and forgets the sender.
    std::optional<PeerId> take(TransactionIndex payment) {
        const std::optional<PeerId> from = sender_of(payment);
        std::erase_if(orphans_, [&](const Orphan& orphan) { return orphan.payment == payment; });
        return from;
    }

    [[nodiscard]] std::size_t memory_bytes() const { return orphans_.capacity() * sizeof(Orphan); }

private:
    struct Orphan {
        TransactionIndex payment;
        std::optional<PeerId> from;  ///< empty for a payment that the user submitted
    };

    const Mempool& pool_;
    std::vector<Orphan> orphans_;
};

}  // namespace bezant
