// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "sim/engine/engine.hpp"
#include "sim/faults/fault_event.hpp"
#include "sim/faults/lasting_faults.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"
#include "sim/workload/order.hpp"

namespace bezant::sim {

/// Whether a fault or a repair would change anything among participants with these obstacles.
[[nodiscard]] bool would_change(const Fault& fault, const Obstacles& obstacles,
                                const std::function<bool(ParticipantId)>& is_running);

/// Says for each of so many participants whether it is on the side that a partition cuts off, or
/// that a healing brings back. Empty if the healing is for all partitions.
[[nodiscard]] std::vector<bool> side_of(const Fault& fault, std::size_t participants);

/// Returns the event of a healing that has left these obstacles.
[[nodiscard]] FaultEvent event_of_healing(const Fault& healing, const Obstacles& left);

/// Causes and repairs the faults that a scenario or an attack asks for, each at its moment. A fault
/// that makes no sense when it is due, such as a crash of a stopped participant, is skipped.
class Faults {
public:
    using Report = std::function<void(const FaultEvent&)>;

    /// `report` is called with a description of each fault in plain words. All arguments must
    /// outlive this.
    Faults(Engine& engine, Report report) : engine_(engine), report_(std::move(report)) {}

    /// Schedules a fault. Its `at` counts from `since`.
    void schedule(const Fault& fault, Time since);
    /// Inflicts the fault with this number; a FaultDue is due.
    void strike(std::size_t number);

    /// The same for a fault that the user has ordered. If that would change nothing, it is not
    /// inflicted, and the reason is returned.
    [[nodiscard]] std::optional<OrderRefusal> strike_if_it_counts(std::size_t number);
    /// Repairs what is left of the fault with this number; its duration is over.
    void end(std::size_t number);
    /// Inflicts a fault now. Its duration does not count.
    void inflict(const Fault& fault);
    /// Ends all partitions, restores all links and starts all stopped participants. Also sets all
    /// clocks right if `clocks`.
    void repair_all(bool clocks);

    /// Whether a scheduled fault, or the end of one, is still to come.
    [[nodiscard]] bool any_to_come() const {
        return struck_ < faults_.size() || lasting_.any_to_end();
    }

private:
    void schedule_end(std::size_t number);
    void report(FaultEvent event);
    void heal(const Fault& healing);
    void reconnect_all();
    void crash(ParticipantId who);
    void leave(ParticipantId who);
    void restart(ParticipantId who);
    void set_link(const Fault& fault, bool cut);
    void skew_clock(ParticipantId who, Duration skew);

    Engine& engine_;
    Report report_;
    std::vector<Fault> faults_;
    std::size_t struck_ = 0;
    LastingFaults lasting_;
};

}  // namespace bezant::sim
