// SPDX-License-Identifier: Apache-2.0
#include "core/participant/payments/payment_relay.hpp"

#include <algorithm>

#include "core/base/check.hpp"

namespace bezant {

void PaymentRelay::add(TransactionIndex payment) {
    const auto* offset = offsets_.emplace(payment, static_cast<std::uint32_t>(order_.size()));
    CHECK(offset != nullptr, "a payment is added only once");
    order_.emplace_back(next_position_++, payment);
}

void PaymentRelay::remove(TransactionIndex payment) { remove_all({&payment, 1}); }

void PaymentRelay::remove_all(std::span<const TransactionIndex> payments) {
    for (const TransactionIndex payment : payments) {
        const std::uint32_t* offset = offsets_.find(payment);
        if (offset == nullptr) continue;
        order_[*offset].payment = no_transaction;
        offsets_.erase(payment);
        if (!high_slots_.empty()) high_slots_.erase(payment);
    }
    drop_removed();
}

std::optional<std::uint64_t> PaymentRelay::mark_unknown(TransactionIndex payment,
                                                        std::uint32_t slot) {
    if (!is_known(payment, slot)) return std::nullopt;
    Entry& entry = order_[offsets_[payment]];
    if (slot < low_slots)
        entry.known_by &= ~(1U << slot);
    else
        high_slots_[payment].erase(slot - low_slots);
    return entry.position;
}

void PaymentRelay::mark_known_by_high_slot(TransactionIndex payment, std::uint32_t slot) {
    high_slots_.emplace(payment, {});
    high_slots_[payment].insert(slot - low_slots);
}

bool PaymentRelay::is_known_by_high_slot(TransactionIndex payment, std::uint32_t slot) const {
    const PeerSet* slots = high_slots_.find(payment);
    return slots != nullptr && slots->contains(slot - low_slots);
}

/// Returns the offset of the first entry that is not before this position. It needs a search only
/// if later entries were dropped.
std::size_t PaymentRelay::offset_of(std::uint64_t position) const {
    const std::size_t guess = order_.size() - static_cast<std::size_t>(next_position_ - position);
    if (guess < order_.size() && order_[guess].position == position) return guess;
    return static_cast<std::size_t>(
        std::ranges::lower_bound(order_, position, {}, &Entry::position) - order_.begin());
}

void PaymentRelay::forget_slot(std::uint32_t slot) {
    if (slot < low_slots) {
        for (Entry& entry : order_) entry.known_by &= ~(1U << slot);
    } else {
        high_slots_.for_each(
            [slot](TransactionIndex, PeerSet& slots) { slots.erase(slot - low_slots); });
    }
}

// Costs constant time for each removal on average: the order is only cleaned when more than half of
// it is obsolete.
void PaymentRelay::drop_removed() {
    if (order_.size() <= 2 * offsets_.size()) return;
    std::erase_if(order_, [](const Entry& entry) { return entry.is_removed(); });
    for (std::uint32_t offset = 0; offset < order_.size(); ++offset)
        offsets_[order_[offset].payment] = offset;
}

std::size_t PaymentRelay::memory_bytes() const {
    std::size_t bytes =
        order_.capacity() * sizeof(Entry) + offsets_.memory_bytes() + high_slots_.memory_bytes();
    high_slots_.for_each(
        [&](TransactionIndex, const PeerSet& slots) { bytes += slots.memory_bytes(); });
    return bytes;
}

}  // namespace bezant
