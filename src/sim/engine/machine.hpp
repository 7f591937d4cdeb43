// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "core/base/prefetch.hpp"
#include "core/base/time.hpp"
#include "sim/actor.hpp"
#include "sim/engine/event_content.hpp"
#include "sim/engine/timeline.hpp"
#include "sim/faults/simulated_disk.hpp"

namespace bezant::sim {

/// The events that wait while a participant is busy, in the order in which they came.
class Inbox {
public:
    [[nodiscard]] bool empty() const { return next_ == events_.size(); }
    /// All events that wait, the first one first.
    [[nodiscard]] std::span<const Timeline::Queue::Popped> waiting() const {
        return std::span{events_}.subspan(next_);
    }
    void push(const Timeline::Queue::Popped& event) { events_.push_back(event); }

    /// Removes and returns the first event; there must be one.
    Timeline::Queue::Popped pop() {
        CHECK(!empty(), "an event waits");
        const Timeline::Queue::Popped event = events_[next_++];
        if (empty()) {
            events_.clear();
            next_ = 0;
        }
        return event;
    }

private:
    std::vector<Timeline::Queue::Popped> events_;
    std::size_t next_ = 0;
};

/// The parts of a machine that the engine seldom reads.
struct MachineStorage {
    Inbox inbox;
    SimulatedDisk disk;
    std::vector<TransactionIndex> saved_pool;
    std::vector<TransactionIndex> wallet_payments;      ///< that were pending at a stop
    std::map<SigningInput::Kind, Bytes> signing_files;  ///< what Effects::keep was given last
};

/// The simulated computer of a participant. It fills one cache line, which every event reads.
struct alignas(cache_line_bytes) Machine {
    std::unique_ptr<Actor> actor;             ///< null while the participant does not run
    const ParticipantState* state = nullptr;  ///< null unless the actor is an HonestActor
    Time busy_until;
    Time saves_at;    ///< its mempool and its address book
    Duration skew{};  ///< how far its clock is ahead
    Incarnation incarnation = 0;
    /// The sequence of its last event before this start. Timers up to it are dropped.
    std::uint32_t sequence_at_start = 0;
    bool has_waiting_events = false;  ///< in its inbox
    bool is_miner_stopped = false;    ///< by Engine::stop_miner, until it is switched on
    std::unique_ptr<MachineStorage> storage = std::make_unique<MachineStorage>();
};
static_assert(sizeof(Machine) == cache_line_bytes);

}  // namespace bezant::sim
