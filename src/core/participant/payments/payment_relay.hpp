// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/prefetch.hpp"
#include "core/chain/fact_index.hpp"
#include "core/chain/tables/dense_map.hpp"
#include "core/participant/peers/peer_set.hpp"

namespace bezant {

/// The payments in the pool, in the order in which they are announced (payment_intake.cpp), and
/// which peers know which. Each peer has a position in that order, before which everything has been
/// announced. So a new payment costs nothing for each peer until it is announced.
class PaymentRelay {
public:
    /// Adds a payment, to be announced to all peers that do not know it. It must be new.
    void add(TransactionIndex payment);
    /// Removes a payment, and forgets which peers know it.
    void remove(TransactionIndex payment);
    void remove_all(std::span<const TransactionIndex> payments);
    [[nodiscard]] bool contains(TransactionIndex payment) const {
        return offsets_.contains(payment);
    }

    [[nodiscard]] std::size_t size() const { return offsets_.size(); }

    /// Prefetches what a search for this payment reads first.
    void prefetch_entry(TransactionIndex payment) const { offsets_.prefetch_entry(payment); }
    /// Prefetches the entries of the last two payments, and of the next.
    void prefetch_newest() const {
        prefetch_line(order_.data() + order_.size());
        prefetch_line(order_.data() + order_.size() - std::min<std::size_t>(order_.size(), 2));
    }

    /// Records that the peer in this slot knows the payment. Returns false if the payment is not
    /// here.
    bool mark_known(TransactionIndex payment, std::uint32_t slot) {
        const std::uint32_t* offset = offsets_.find(payment);
        if (offset != nullptr) mark_known(order_[*offset], slot);
        return offset != nullptr;
    }
    [[nodiscard]] bool is_known(TransactionIndex payment, std::uint32_t slot) const {
        const std::uint32_t* offset = offsets_.find(payment);
        return offset != nullptr && is_known(order_[*offset], slot);
    }

    /// Records that the peer in this slot does not know the payment any more. Returns its position,
    /// or nothing if it is not here or was not known.
    std::optional<std::uint64_t> mark_unknown(TransactionIndex payment, std::uint32_t slot);

    /// Returns the next payments from `position` on, at most `count_max`, that the peer in this
    /// slot does not know and that `is_wanted` accepts. Marks them as known, and moves `position`
    /// past all that were checked.
    template <class Condition>
    [[nodiscard]] std::vector<TransactionIndex> take_unknown(std::uint32_t slot,
                                                             std::uint64_t& position,
                                                             std::size_t count_max,
                                                             const Condition& is_wanted) {
        std::vector<TransactionIndex> taken;
        std::size_t next = offset_of(position);
        for (; next < order_.size() && taken.size() < count_max; ++next) {
            Entry& entry = order_[next];
            if (entry.is_removed() || is_known(entry, slot) || !is_wanted(entry.payment)) continue;
            mark_known(entry, slot);
            if (taken.empty()) taken.reserve(std::min(count_max, order_.size() - next));
            taken.push_back(entry.payment);
        }
        position = next == order_.size() ? next_position_ : order_[next].position;
        return taken;
    }

    /// Calls `visit` for the payments from `position` on and before `end`, until it returns false.
    /// Moves `position` past them.
    template <class Visit>
    void visit_until(std::uint64_t& position, std::uint64_t end, const Visit& visit) const {
        std::size_t next = offset_of(position);
        const std::size_t last = offset_of(end);
        for (bool goes_on = true; goes_on && next < last; ++next)
            goes_on = order_[next].is_removed() || visit(order_[next].payment);
        position = next < last ? order_[next].position : end;
    }

    /// Whether there are payments at or after this position.
    [[nodiscard]] bool has_more(std::uint64_t position) const { return position < next_position_; }
    /// Returns the position of the next payment to be added.
    [[nodiscard]] std::uint64_t end() const { return next_position_; }

    /// Forgets all that the peer in a slot knows. Linear in the number of payments.
    void forget_slot(std::uint32_t slot);

    [[nodiscard]] std::size_t memory_bytes() const;

private:
    static constexpr std::uint32_t low_slots = 32;

    struct Entry {
        std::uint64_t position = 0;
        TransactionIndex payment;
        std::uint32_t known_by = 0;  ///< one bit for each of the low slots

        [[nodiscard]] bool is_removed() const { return payment == no_transaction; }
    };

    void mark_known(Entry& entry, std::uint32_t slot) {
        if (slot >= low_slots) return mark_known_by_high_slot(entry.payment, slot);
        entry.known_by |= 1U << slot;
    }
    [[nodiscard]] bool is_known(const Entry& entry, std::uint32_t slot) const {
        return slot < low_slots ? (entry.known_by >> slot & 1U) != 0
                                : is_known_by_high_slot(entry.payment, slot);
    }
    void mark_known_by_high_slot(TransactionIndex payment, std::uint32_t slot);
    [[nodiscard]] bool is_known_by_high_slot(TransactionIndex payment, std::uint32_t slot) const;
    [[nodiscard]] std::size_t offset_of(std::uint64_t position) const;
    void drop_removed();

    std::vector<Entry> order_;  ///< entries of removed payments stay until there are many
    std::uint64_t next_position_ = 0;
    DenseMap<TransactionIndex, std::uint32_t> offsets_;  ///< into order_
    DenseMap<TransactionIndex, PeerSet>
        high_slots_;  ///< that know a payment, counted from low_slots
};

}  // namespace bezant
