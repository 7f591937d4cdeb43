// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "core/base/random.hpp"
#include "sim/faults/faults.hpp"

namespace bezant::sim {

/// Causes faults at random moments (a Poisson process), of the kinds that the settings allow. At
/// the end it repairs everything. At least one participant always runs.
class Chaos {
public:
    Chaos(const ChaosSettings& settings, Engine& engine, const Graph& graph, Faults& faults,
          Random random);

    /// Schedules the first fault. To be called once, before the first event.
    void begin();
    /// Causes the next random fault; a ChaosDue is due.
    void strike();
    /// Whether more faults will come.
    [[nodiscard]] bool is_active() const { return is_active_; }

private:
    enum class Kind { partition, crash, link, clock };

    void schedule_next();
    [[nodiscard]] std::vector<Kind> kinds() const;
    void toggle_partition();
    void crash_or_restart();
    void toggle_link();
    void skew_a_clock();
    [[nodiscard]] ParticipantId random_participant();

    ChaosSettings settings_;
    Engine& engine_;
    const Graph& graph_;
    Faults& faults_;
    Random random_;
    bool is_active_ = false;
    std::optional<std::vector<ParticipantId>> side_;  ///< that its own partition cuts off
    std::vector<bool> cut_;                           ///< by edge
};

}  // namespace bezant::sim
