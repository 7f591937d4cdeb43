// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "sim/checkers/checkers.hpp"
#include "sim/engine/engine.hpp"

namespace bezant::sim {

/// Brings what coming events will need into the processor's caches, and changes nothing.
///
/// Where there are many participants, hardly anything of one of them is in the caches when its turn
/// comes. The data is reached by a chain of pointers, so each pointer is followed some events after
/// the one before it, while other events are handled. With few participants this costs more than it
/// saves, and is not done. A run of ten-thousand takes 2.5 times as long without it (Zen 3).
class EventPrefetch {
public:
    /// How many of the coming events the timeline should know.
    [[nodiscard]] static std::size_t events_ahead(std::size_t participants) {
        return participants < participants_min ? 0 : steps * events_per_step + 1;
    }

    /// Both must outlive this.
    EventPrefetch(const Engine& engine, const std::optional<Checkers>& checkers)
        : timeline_(engine.timeline()),
          machines_(engine.machines_),
          connections_(engine.connections_),
          checkers_(checkers),
          is_on_(events_ahead(engine.size()) > 0) {}

    /// Does the next step for each of the coming events; to be called before each event.
    void advance() const {
        if (is_on_) take_steps();
    }

private:
    static constexpr std::size_t participants_min = 200;
    static constexpr std::size_t steps = 4;
    static constexpr std::size_t events_per_step = 2;

    void take_steps() const;

    const Timeline& timeline_;
    const std::vector<Machine>& machines_;
    const Connections& connections_;
    const std::optional<Checkers>& checkers_;
    bool is_on_;
};

}  // namespace bezant::sim
