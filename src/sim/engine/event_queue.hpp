// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/base/check.hpp"
#include "core/participant/event_hint.hpp"
#include "sim/engine/event_order.hpp"
#include "sim/engine/radix_heap.hpp"
#include "sim/engine/slab.hpp"

namespace bezant::sim {

/// A queue of events to come that returns them in their total order. Keys of 32 bytes lie in a
/// radix heap; payloads do not move.
template <class Payload>
class EventQueue {
public:
    using Slot = typename Slab<Payload>::Slot;

    static constexpr Slot no_slot = UINT32_MAX;

    struct Popped {
        [[no_unique_address]] EventOrder order;
        Slot slot = no_slot;  ///< of the payload
        EventHint hint;

        [[nodiscard]] bool has_payload() const { return slot != no_slot; }
        [[nodiscard]] std::uint64_t microseconds() const { return order.microseconds(); }
        friend bool operator<(const Popped& left, const Popped& right) {
            return left.order < right.order;
        }
    };
    static_assert(sizeof(Popped) == 32);

    /// `coming()` will know `ahead` events if they follow each other closely.
    explicit EventQueue(std::size_t ahead = 0) : keys_(ahead) {}

    /// Adds an event and returns its payload for the caller to assign. The event must come after
    /// the last one popped, and no other may have its position in the order.
    Payload& push(const EventOrder& order, EventHint hint = {}) {
        const Slot slot = payloads_.take();
        keys_.push({order, slot, hint});
        return payloads_[slot];
    }

    /// Adds an event of which the hint says everything.
    void push_without_payload(const EventOrder& order, EventHint hint) {
        keys_.push({order, no_slot, hint});
    }

    [[nodiscard]] bool empty() const { return keys_.empty(); }
    [[nodiscard]] std::size_t size() const { return keys_.size(); }

    /// The next events in their order. Those that were added at short notice may be missing.
    [[nodiscard]] std::span<const Popped> coming() const { return keys_.sorted(); }

    /// Prefetches a payload into the processor's cache.
    void prefetch_entry(Slot slot) const { payloads_.prefetch_value(slot); }

    /// Calls `function` with the order and the payload of every event that has one, in no order.
    template <class Function>
    void for_each(const Function& function) const {
        keys_.for_each([&](const Popped& key) {
            if (key.has_payload()) function(key.order, payloads_[key.slot]);
        });
    }

    /// Removes and returns the next event; there must be one. Its payload stays valid until it is
    /// released, also when events are added.
    Popped pop() {
        const Popped key = keys_.pop();
        CHECK(!popped_any_ || last_ < key.order, "events are popped in their total order");
        last_ = key.order;
        popped_any_ = true;
        return key;
    }

    [[nodiscard]] Payload& payload(Slot slot) { return payloads_[slot]; }
    [[nodiscard]] const Payload& payload(Slot slot) const { return payloads_[slot]; }

    /// Frees the slot of a payload. What the payload owns is freed when the slot is used again.
    void release(Slot slot) { payloads_.give_back(slot); }

private:
    RadixHeap<Popped> keys_;
    Slab<Payload> payloads_;
    EventOrder last_;
    bool popped_any_ = false;
};

}  // namespace bezant::sim
