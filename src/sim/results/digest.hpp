// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/mixer.hpp"
#include "core/chain/archive.hpp"
#include "core/participant/event.hpp"
#include "sim/engine/event_order.hpp"

namespace bezant::sim {

/// The digest of a run: a hash over all events that participants were given, with time, kind,
/// destination, source and content.
///
/// Blocks and payments are mixed in by their hash when they are new to the archive, and by their
/// index from then on. This costs little and is as strict, since indices follow the order in which
/// facts appear.
///
/// The same scenario and seed give the same digest with every compiler, build and machine.
class RunDigest {
public:
    /// The archive must outlive the digest.
    explicit RunDigest(const Archive& archive) : archive_(archive) {}

    /// Adds an event. `at` is when the participant handled it, which is later than `order` says if
    /// the participant was busy.
    void add(const EventOrder& order, Time at, const Event& event);
    /// Adds an event without content (Actor::poked).
    void add(const EventOrder& order, Time at);

    /// Mixes in the blocks and payments that are new since the last event. To be called before the
    /// archive forgets any.
    void note_facts();

    /// Returns the digest as 32 hexadecimal digits.
    [[nodiscard]] std::string to_text() const { return mixer_.to_text(); }

private:
    const Archive& archive_;
    Mixer mixer_;
    std::uint32_t blocks_seen_ = 0;
    std::uint32_t transactions_seen_ = 0;
};

}  // namespace bezant::sim
