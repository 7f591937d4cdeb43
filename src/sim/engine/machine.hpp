// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include <map>
#include "core/base/prefetch.hpp"
#include "core/base/time.hpp"
#include "sim/actor.hpp"
#include "sim/engine/event_content.hpp"
#include "sim/engine/inbox.hpp"
#include "sim/faults/simulated_disk.hpp"

namespace bezant::sim {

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
