// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "sim/engine/engine.hpp"
#include "sim/scenario.hpp"
#include "sim/workload/workload.hpp"

namespace bezant::sim {

/// Does what users do at the moments that a scenario gives ([[action]] tables).
class UserActions {
public:
    /// All arguments must outlive this.
    UserActions(const Scenario& scenario, Engine& engine, WorkloadHost& host)
        : scenario_(scenario), engine_(engine), host_(host) {}

    /// Schedules all actions. To be called once, before the first event.
    void begin();
    /// Does the action with this number; an ActionDue is due.
    void perform(std::size_t number);
    /// Lets a running participant mine until it has found a block. Returns false if it has no hash
    /// rate.
    bool mine(ParticipantId who);
    /// Learns that a participant has found a block.
    void mined(ParticipantId who);
    /// Keeps those mining whom the workload has switched off with all others. To be called after
    /// each event; cheap.
    void update() {
        if (!miners_.empty()) keep_mining();
    }

    /// Whether an action is still to come, or somebody still mines for one.
    [[nodiscard]] bool any_to_come() const {
        return performed_ < scenario_.actions.size() || !miners_.empty();
    }

private:
    void hand_over(const Action& action);
    void keep_mining();

    const Scenario& scenario_;
    Engine& engine_;
    WorkloadHost& host_;
    std::size_t performed_ = 0;
    std::vector<ParticipantId> miners_;  ///< those that mine until they find a block
    bool did_all_mine_ = false;          ///< after the last event
};

}  // namespace bezant::sim
