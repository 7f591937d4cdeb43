// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/participant/effects.hpp"
#include "node/record/event_codec.hpp"
#include "node/record/record_frames.hpp"

namespace bezant::node {

/// Observes a replay: is given each event before it is handled, and then the participant's effects,
/// which have no other consequence.
class ReplayWatcher : public Effects {
public:
    /// Announces the next event. `number` counts from 1; `read` is the part of the record that has
    /// been read, from 0 to 1.
    virtual void begins(std::uint64_t /*number*/, const TimedEvent& /*event*/,
                        const Archive& /*archive*/, double /*read*/) {}
    /// Whether it wants `skips` to be called, for which the archive must learn what each event
    /// names.
    [[nodiscard]] virtual bool lists_events() const { return false; }
    /// Announces an event that is not replayed, because an earlier one had another result. `event`
    /// is null if it names a payment or block that the participant lacks.
    virtual void skips(std::uint64_t /*number*/, Time /*at*/, const Event* /*event*/,
                       const Archive& /*archive*/) {}
    /// Says that the event which began last had another result than in the record.
    virtual void diverges(const std::string& /*what*/) {}

    void send(PeerId /*peer*/, Message /*message*/) override {}
    void disconnect(PeerId /*peer*/, Misconduct /*why*/) override {}
    void set_timer(Timer /*timer*/, Time /*at*/) override {}
    void store(BlockIndex /*block*/) override {}
    void mine(const MiningJob& /*job*/) override {}
    void keep(const SigningInput& /*file*/) override {}
    void stop_mining() override {}
    void charge(Verification /*work*/) override {}
    void notice(const Notice& /*notice*/) override {}
    void dial(const NetworkAddress& /*address*/) override {}
};

struct ReplayOptions {
    std::filesystem::path file;
    /// Stops after this many events, even if the record is longer.
    std::uint64_t events_max = UINT64_MAX;
};

/// How a record ends.
enum class RecordEnding : std::uint8_t {
    clean,        ///< the node was stopped normally
    after_event,  ///< the node was killed between two events
    in_event,     ///< the node ended while handling the last event, which may be the cause
    not_reached,  ///< the replay stopped after the requested number of events
};

/// The first event at which the replay differs from what the node did.
struct Divergence {
    std::uint64_t event = 0;  ///< counted from 1
    Time at;
    std::string what;
};

struct ReplayReport {
    RecordStart start;
    std::uint64_t events = 0;          ///< that were replayed
    std::uint64_t skipped_events = 0;  ///< that follow the divergence
    Time last_at;                      ///< of the last event, or of the start if there was none
    Standing standing;
    std::vector<TransactionId> pool;  ///< ids of the payments in the pool
    Mix digest;                       ///< of all effects of the participant
    RecordEnding ending{};
    bool is_torn = false;  ///< the last frame is incomplete
    /// The last event needed a signature that the record does not have, and ended there.
    bool lacks_signature = false;
    std::optional<Divergence> divergence;
    std::optional<Error> damage;  ///< why the rest could not be read
};

/// Replays a record: gives its events to a StoredParticipant, on a copy of the original store, and
/// compares the effects of each event with the recorded digest. After the first difference, it only
/// lists the events. Uses no network, clock, random device or thread; the disk is a temporary
/// folder.
[[nodiscard]] Result<ReplayReport> replay(const ReplayOptions& options, ReplayWatcher& watcher);

}  // namespace bezant::node
