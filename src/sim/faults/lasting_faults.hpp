// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "sim/faults/fault_event.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// The faults with a duration that have struck, and whose damage is not repaired yet. Each lasts
/// for its duration, unless a repair comes first. A participant or a link that several of them have
/// struck comes back when the last one is over.
class LastingFaults {
public:
    /// Takes a fault that is about to strike. One with a duration is added; its end will not start
    /// a participant that is off for good. One without makes the damage to what it strikes last.
    void add(std::size_t number, Fault fault, const std::function<bool(NodeIndex)>& is_running);

    /// Whether a fault strikes a participant or a link that one with a duration has struck. It
    /// may then make the damage last longer, even if it changes nothing now.
    [[nodiscard]] bool prolongs(const Fault& fault) const;

    /// Notes that a fault's duration is over. Returns the repair that is due now, if any.
    [[nodiscard]] std::optional<Fault> expire(std::size_t number);

    /// Takes note of a fault or repair that has happened, and sets its member `ended`.
    void note(FaultEvent& event);

    /// Whether the duration of one of them is not over yet.
    [[nodiscard]] bool any_to_end() const;

private:
    struct Entry {
        std::size_t number = 0;
        Fault fault;  ///< a crash has only the participants that are still off
        bool has_expired = false;
    };

    /// Whether a fault that has not expired keeps this participant off, or its link to a neighbour
    /// cut.
    [[nodiscard]] bool holds(NodeIndex who, std::optional<NodeIndex> neighbour) const;

    std::vector<Entry> entries_;
};

}  // namespace bezant::sim
