// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <optional>
#include <ranges>
#include <span>
#include <utility>
#include <vector>

#include "core/chain/fact_index.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/event.hpp"

namespace bezant {

/// Who has sent and who has announced each payment that the pool keeps as an orphan. Orphans that
/// the pool has dropped are forgotten with the next call of `add`.
class OrphanPayments {
public:
    struct Orphan {
        TransactionIndex payment;
        std::optional<PeerId> from;  ///< empty for a payment that the user submitted
        std::vector<PeerId> announcers;
    };

    /// The pool must outlive it.
    explicit OrphanPayments(const Mempool& pool) : pool_(pool) {}

    /// Records a payment whose parents are missing, after it was offered to the pool. Returns and
    /// forgets all that the pool does not keep as orphans, which may include this one.
    std::vector<Orphan> add(TransactionIndex payment, std::optional<PeerId> from,
                            std::span<const PeerId> announcers = {}) {
        if (!contains(payment)) orphans_.push_back({payment, from, {}});
        for (const PeerId peer : announcers) add_announcer(payment, peer);
        std::vector<Orphan> dropped;
        std::erase_if(orphans_, [&](const Orphan& orphan) {
            if (pool_.is_orphan(orphan.payment)) return false;
            dropped.push_back(orphan);
            return true;
        });
        return dropped;
    }

    /// Does nothing unless the payment is here. It keeps the newest announcers.
    void add_announcer(TransactionIndex payment, PeerId peer) {
        constexpr std::size_t announcers_max = 128;
        const auto found = std::ranges::find(orphans_, payment, &Orphan::payment);
        if (found == orphans_.end() || std::ranges::count(found->announcers, peer) > 0) return;
        if (found->announcers.size() == announcers_max)
            found->announcers.erase(found->announcers.begin());
        found->announcers.push_back(peer);
    }

    /// Returns the announcers, and forgets them.
    [[nodiscard]] std::vector<PeerId> take_announcers(TransactionIndex payment) {
        const auto found = std::ranges::find(orphans_, payment, &Orphan::payment);
        return found == orphans_.end() ? std::vector<PeerId>{}
                                       : std::exchange(found->announcers, {});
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
    const Mempool& pool_;
    std::vector<Orphan> orphans_;
};

}  // namespace bezant
