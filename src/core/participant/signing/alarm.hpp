// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/turn.hpp"

namespace bezant {

/// A timer that runs at most once at a time, and can be cancelled. A driver cancels nothing, so the
/// Timer carries a ticket in place of a peer, and one with an old ticket is ignored.
class Alarm {
public:
    explicit Alarm(TimerKind kind) : timer_{kind, PeerId{0}} {}

    [[nodiscard]] bool is_set() const { return is_set_; }

    /// Starts it, unless it runs.
    void set(const Turn& turn, Duration after) {
        if (!std::exchange(is_set_, true)) turn.effects.set_timer(timer_, turn.now + after);
    }
    void cancel() {
        if (std::exchange(is_set_, false)) ++timer_.peer.value;
    }
    /// Returns whether the timer that has fired is this one, which then no longer runs.
    bool rings(const Timer& fired) {
        if (fired == timer_) is_set_ = false;
        return fired == timer_;
    }

private:
    Timer timer_;
    bool is_set_ = false;
};

}  // namespace bezant
