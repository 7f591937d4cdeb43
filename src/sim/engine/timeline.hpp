// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "sim/engine/event_content.hpp"
#include "sim/engine/event_queue.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// The virtual clock, and all events to come.
class Timeline {
public:
    using Queue = EventQueue<EventContent>;

    /// `coming()` will know `ahead` events if they follow each other closely.
    Timeline(Time start, std::uint32_t participants, std::size_t ahead = 0)
        : start_(start),
          current_(start, EventKind{}, 0, 0, 0),
          world_(participants),
          sequences_(participants + 1),
          queue_(ahead) {}

    [[nodiscard]] Time start() const { return start_; }
    [[nodiscard]] Time now() const { return current_.at(); }
    /// The source and destination of events that belong to no participant.
    [[nodiscard]] std::uint32_t world() const { return world_; }
    [[nodiscard]] bool empty() const { return queue_.empty(); }

    /// Schedules an event at `at`, or now if that has passed, and returns its content, which the
    /// caller must assign: it still holds that of an earlier event. An event that would precede the
    /// present one in the order of this moment happens a microsecond later.
    EventContent& schedule(Time at, EventKind kind, std::uint32_t destination, std::uint32_t source,
                           EventHint hint = {});

    /// Schedules a participant's timer in the same way. It has no content: its hint says
    /// everything.
    void schedule_timer(Time at, ParticipantId who, Timer timer);

    /// The sequence of the last event that this source has made.
    [[nodiscard]] const std::uint32_t& sequence_of(std::uint32_t source) const {
        return sequences_[source];
    }

    /// Moves on to the next event; there must be one.
    Queue::Popped next() {
        const auto popped = queue_.pop();
        current_ = popped.order;
        return popped;
    }

    /// The next events in their order. Those that were scheduled at short notice may be missing.
    [[nodiscard]] std::span<const Queue::Popped> coming() const { return queue_.coming(); }

    /// Prefetches the content of an event.
    void prefetch_entry(Queue::Slot slot) const { queue_.prefetch_entry(slot); }

    /// Calls `function` with the order and the content of every event but timers, in no order.
    template <class Function>
    void for_each(const Function& function) const {
        queue_.for_each(function);
    }

    [[nodiscard]] EventContent& content(Queue::Slot slot) { return queue_.payload(slot); }
    [[nodiscard]] const EventContent& content(Queue::Slot slot) const {
        return queue_.payload(slot);
    }
    /// Frees the slot of an event that has been handled.
    void release(Queue::Slot slot) { queue_.release(slot); }

private:
    [[nodiscard]] EventOrder next_order(Time at, EventKind kind, std::uint32_t destination,
                                        std::uint32_t source);

    Time start_;
    EventOrder current_;
    std::uint32_t world_;
    std::vector<std::uint32_t> sequences_;  ///< events that each source has made
    Queue queue_;
};

}  // namespace bezant::sim
