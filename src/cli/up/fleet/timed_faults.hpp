// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <set>
#include <vector>

#include "cli/up/fleet/fleet.hpp"
#include "sim/faults/lasting_faults.hpp"
#include "sim/links/obstacles.hpp"
#include "sim/observer.hpp"

namespace bezant::fleet {

/// Inflicts the [[fault]] tables of a scenario on real nodes, as sim::Faults does on simulated
/// ones. A crash kills a process, and a partition ends connections. Times count from the
/// construction.
class TimedFaults {
public:
    /// All arguments must outlive this.
    TimedFaults(Fleet& fleet, const sim::Graph& graph,
                const std::vector<sim::Observer*>& observers);

    /// Inflicts the faults whose time has come, and tells the observers.
    [[nodiscard]] Result<void> strike_due();
    [[nodiscard]] bool any_to_come() const { return !to_come_.empty() || lasting_.any_to_end(); }

private:
    [[nodiscard]] Result<void> strike(std::size_t table);
    [[nodiscard]] Result<void> end(std::size_t table);
    [[nodiscard]] Result<void> inflict(const sim::Fault& fault);
    [[nodiscard]] Result<void> switch_node(sim::ParticipantId who, sim::FaultKind kind);
    [[nodiscard]] Result<void> update_links();
    void report(sim::FaultEvent event);

    Fleet& fleet_;
    const sim::Graph& graph_;
    const std::vector<sim::Observer*>& observers_;
    Duration begun_;
    /// The numbers of the tables, by the moments at which they strike, and at which they end.
    std::multimap<Duration, std::size_t> to_come_;
    std::multimap<Duration, std::size_t> to_end_;
    sim::LastingFaults lasting_;
    sim::Obstacles obstacles_{0};
    std::set<sim::Edge> ended_links_;
};

}  // namespace bezant::fleet
