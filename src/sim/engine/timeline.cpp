// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/timeline.hpp"

namespace bezant::sim {

inline EventOrder Timeline::next_order(Time at, EventKind kind, std::uint32_t destination,
                                       std::uint32_t source) {
    std::uint32_t& sequence = sequences_[source];
    CHECK(sequence < UINT32_MAX, "no source makes four billion events");
    ++sequence;
    if (at <= now()) {
        const bool is_past = EventOrder{now(), kind, destination, source, sequence} < current_;
        at = is_past ? now() + microseconds(1) : now();
    }
    return {at, kind, destination, source, sequence};
}

EventContent& Timeline::schedule(Time at, EventKind kind, std::uint32_t destination,
                                 std::uint32_t source, EventHint hint) {
    return queue_.push(next_order(at, kind, destination, source), hint);
}

void Timeline::schedule_timer(Time at, ParticipantId who, Timer timer) {
    queue_.push_without_payload(next_order(at, EventKind::timer, who, who), EventHint{timer});
}

}  // namespace bezant::sim
